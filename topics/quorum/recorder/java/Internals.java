package recorder;

import java.lang.reflect.Method;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.apache.commons.lang3.reflect.FieldUtils;

/** Reaches the private members of Cassandra's classes. */
public final class Internals {
    private Internals() {}

    @SuppressWarnings("unchecked")
    public static <T> T get(Object owner, String field) {
        try {
            return (T) FieldUtils.readField(owner, field, true);
        } catch (ReflectiveOperationException error) {
            throw new IllegalStateException(error);
        }
    }

    static void set(Object owner, String field, Object value) throws ReflectiveOperationException {
        FieldUtils.writeField(owner, field, value, true);
    }

    static void call(Object owner, String name, Class<?>[] types, Object... arguments)
            throws ReflectiveOperationException {
        Method method = owner.getClass().getDeclaredMethod(name, types);
        method.setAccessible(true);
        method.invoke(owner, arguments);
    }

    /** Blocks an executor's only thread for good, and with it the periodic tasks. */
    static void occupy(Executor executor) {
        Semaphore started = new Semaphore(0);
        executor.execute(() -> {
            started.release();
            new Semaphore(0).acquireUninterruptibly();
        });
        started.acquireUninterruptibly();
    }
}
