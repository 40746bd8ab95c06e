package recorder;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** A thread in which Cassandra waits for other nodes: a query, or a delivery of hints. */
public final class Waiter extends Thread {
    private static final long POLL_NANOS = 50_000;
    private static final List<Waiter> ALL = new ArrayList<>();

    private final AtomicLong clockReads = new AtomicLong();
    private volatile Throwable failure;
    private volatile boolean isAborted;

    private Waiter(String cause, Runnable work) {
        super(() -> Network.onBehalfOf(cause, work), cause);
        setUncaughtExceptionHandler((thread, error) -> failure = error);
    }

    static void begin(String cause, Runnable work) {
        Waiter waiter = new Waiter(cause, work);
        ALL.add(waiter);
        waiter.start();
        waiter.settle();
    }

    static void noteClockRead() {
        if (currentThread() instanceof Waiter waiter) {
            waiter.clockReads.incrementAndGet();
        }
    }

    public static boolean isThisThreadAborted() {
        return currentThread() instanceof Waiter waiter && waiter.isAborted;
    }

    /** Returns when every thread has reacted to the present time, and to all messages so far. */
    static void settleAll() {
        ALL.forEach(Waiter::settle);
        ALL.removeIf(waiter -> !waiter.isAlive());
    }

    static void abort(Predicate<String> hasCause) throws InterruptedException {
        for (Waiter waiter : ALL) {
            while (hasCause.test(waiter.getName()) && waiter.isAlive()) {
                waiter.isAborted = true;
                waiter.interrupt();
                waiter.join(1);
            }
        }
    }

    /** A thread that wakes up reads the clock, checks its condition, and only then sleeps again. */
    private void settle() {
        long readsBefore = clockReads.get();
        LockSupport.unpark(this);
        while (isAlive() && (clockReads.get() == readsBefore || getState() != State.TIMED_WAITING)) {
            LockSupport.parkNanos(POLL_NANOS);
        }
        if (failure != null && !isAborted) {
            throw new IllegalStateException(getName() + " failed", failure);
        }
    }
}
