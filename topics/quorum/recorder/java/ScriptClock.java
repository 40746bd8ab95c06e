package recorder;

import java.util.concurrent.TimeUnit;
import org.apache.cassandra.utils.Clock;
import org.apache.cassandra.utils.MonotonicClock;
import org.apache.cassandra.utils.MonotonicClockTranslation;

/** All of Cassandra's clocks, in nanoseconds since 1970. They run until the recorder first sets them, then stand. */
public final class ScriptClock implements Clock, MonotonicClock, MonotonicClockTranslation {
    private static final long OFFSET = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) - System.nanoTime();
    private static volatile Long setTime;

    static void set(long nanos) {
        setTime = nanos;
    }

    @Override
    public long nanoTime() {
        Waiter.noteClockRead();
        return setTime == null ? OFFSET + System.nanoTime() : setTime;
    }

    @Override
    public long currentTimeMillis() {
        return toMillisSinceEpoch(nanoTime());
    }

    @Override
    public long now() {
        return nanoTime();
    }

    @Override
    public long error() {
        return 0;
    }

    @Override
    public MonotonicClockTranslation translate() {
        return this;
    }

    @Override
    public boolean isAfter(long instant) {
        return isAfter(now(), instant);
    }

    @Override
    public boolean isAfter(long now, long instant) {
        return now > instant;
    }

    @Override
    public long fromMillisSinceEpoch(long millis) {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }

    @Override
    public long toMillisSinceEpoch(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos);
    }
}
