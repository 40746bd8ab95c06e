package recorder;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.cassandra.concurrent.ExecutorFactory;
import org.apache.cassandra.concurrent.ExecutorPlus;
import org.apache.cassandra.concurrent.ImmediateExecutor;
import org.apache.cassandra.concurrent.Stage;
import org.apache.cassandra.db.ReadCommand;
import org.apache.cassandra.db.ReadResponse;
import org.apache.cassandra.locator.EndpointsForToken;
import org.apache.cassandra.locator.ReplicaPlan.ForTokenRead;
import org.apache.cassandra.net.RequestCallback;
import org.apache.cassandra.net.Verb;
import org.apache.cassandra.service.StorageProxy.LocalReadRunnable;
import org.apache.cassandra.service.reads.ReadCallback;

/** A coordinator reaches its own replica through a thread pool. This lets the recorder delay that like a message. */
final class OwnReplica {
    private static final int POOL_THREADS = 4;
    private static final Map<String, Runnable> HELD = new ConcurrentHashMap<>();

    private OwnReplica() {}

    /** All other work for a script runs in the calling thread, so it is done when the recorder's command returns. */
    static void install() {
        for (Stage stage : List.of(Stage.READ, Stage.MUTATION, Stage.REQUEST_RESPONSE, Stage.INTERNAL_RESPONSE)) {
            // The stock pool's idle threads spin until the clock moves.
            var factory = ExecutorFactory.Global.executorFactory().localAware();
            ExecutorPlus pool = factory.pooled(stage.jmxName, POOL_THREADS);
            InvocationHandler route = (proxy, method, arguments) -> {
                if (Network.cause() == null) {
                    return method.invoke(pool, arguments);
                }
                if (!method.getName().equals("maybeExecuteImmediately")) {
                    return method.invoke(ImmediateExecutor.INSTANCE, arguments);
                }
                if (arguments[0] instanceof LocalReadRunnable read) {
                    holdRead(read);
                } else {
                    holdWrite((Runnable) arguments[0]);
                }
                return null;
            };
            Class<?>[] types = {ExecutorPlus.class};
            stage.unsafeSetExecutor((ExecutorPlus) Proxy.newProxyInstance(Stage.class.getClassLoader(), types, route));
        }
    }

    static Runnable take(String id) {
        return HELD.remove(id);
    }

    private static void hold(String kind, Runnable work) {
        String id = UUID.randomUUID().toString();
        HELD.put(id, work);
        Network.send(kind, Topology.self(), id, Long.MAX_VALUE);
    }

    private static void holdWrite(Runnable write) throws ReflectiveOperationException {
        RequestCallback<Object> handler = Internals.get(write, "val$handler");
        RequestCallback<Object> delayed = ack -> hold(Verb.MUTATION_RSP.name(), () -> handler.onResponse(ack));
        Internals.set(write, "val$handler", delayed);
        hold(Verb.MUTATION_REQ.name(), write);
    }

    private static void holdRead(LocalReadRunnable read) throws ReflectiveOperationException {
        ReadCallback<EndpointsForToken, ForTokenRead> handler = Internals.get(read, "handler");
        ReadCommand command = Internals.get(read, "command");
        var delayed = new ReadCallback<EndpointsForToken, ForTokenRead>(
                handler.resolver, command, Internals.get(handler, "replicaPlan"), Internals.get(read, "requestTime")) {
            @Override
            public void response(ReadResponse response) {
                hold(Verb.READ_RSP.name(), () -> handler.response(response));
            }
        };
        Internals.set(read, "handler", delayed);
        hold(Network.kindOf(command), read);
    }
}
