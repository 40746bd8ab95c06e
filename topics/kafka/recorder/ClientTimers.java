import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.utils.Timer;

/**
 * Sets a consumer's timers before a script begins, so that it starts in the same phase as the model's consumer. Kafka
 * has no API for that, so the paths name private fields of the pinned version.
 */
record ClientTimers(KafkaConsumer<?, ?> consumer, boolean isClassic) {
    private static final String MANAGERS = "delegate.applicationEventHandler.networkThread.requestManagers";

    void heartbeatAt(long epochMillis) throws ReflectiveOperationException {
        String owner = isClassic
                ? "delegate.coordinator.heartbeat"
                : MANAGERS + ".consumerHeartbeatRequestManager.heartbeatRequestState";
        expireAt(owner + ".heartbeatTimer", epochMillis);
    }

    void commitAt(long epochMillis) throws ReflectiveOperationException {
        String path = isClassic
                ? "delegate.coordinator.nextAutoCommitTimer"
                : MANAGERS + ".commitRequestManager.autoCommitState.timer";
        expireAt(path, epochMillis);
    }

    private void expireAt(String path, long epochMillis) throws ReflectiveOperationException {
        Object object = consumer;
        for (String name : path.split("\\.")) {
            object = field(object, name);
        }
        ((Timer) object).updateAndReset(Math.max(0, epochMillis - System.currentTimeMillis()));
    }

    private static Object field(Object object, String name) throws ReflectiveOperationException {
        for (Class<?> type = object.getClass(); type != null; type = type.getSuperclass()) {
            for (var field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    field.setAccessible(true);
                    Object value = field.get(object);
                    return value instanceof java.util.Optional<?> optional ? optional.orElseThrow() : value;
                }
            }
        }
        throw new NoSuchFieldException(name);
    }
}
