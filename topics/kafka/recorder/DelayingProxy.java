import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Forwards one loopback port to another with a delay, as a slow network would. */
final class DelayingProxy {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final int BACKLOG = 512;
    private static final int BUFFER_BYTES = 32 * 1024;
    private volatile long latencyMillis;
    private volatile long lagMillis;

    DelayingProxy(JsonNode command) throws IOException {
        setDelays(command);
        var listener = new ServerSocket(command.get("port").asInt(), BACKLOG, LOOPBACK);
        int target = command.get("target").asInt();
        new Thread(() -> {
            while (true) {
                accept(listener, target);
            }
        }).start();
    }

    /** A response first waits for the lag, and is lost if its server dies meanwhile. */
    void setDelays(JsonNode command) {
        latencyMillis = command.get("latency").asLong();
        lagMillis = command.path("lag").asLong();
    }

    private void accept(ServerSocket listener, int target) {
        try {
            Socket client = listener.accept();
            try {
                var server = new Socket(LOOPBACK, target);
                new Thread(() -> forward(client, server, () -> 0)).start();
                new Thread(() -> forward(server, client, () -> lagMillis)).start();
            } catch (IOException serverIsDown) {
                client.close();
            }
        } catch (IOException failure) {
            failure.printStackTrace();
        }
    }

    private void forward(Socket from, Socket to, LongSupplier lag) {
        var deliveries = Executors.newSingleThreadScheduledExecutor();
        var buffer = new byte[BUFFER_BYTES];
        try {
            to.setTcpNoDelay(true);
            var input = from.getInputStream();
            for (int size = input.read(buffer); size >= 0; size = input.read(buffer)) {
                byte[] bytes = Arrays.copyOf(buffer, size);
                Callable<Void> deliver = () -> {
                    to.getOutputStream().write(bytes);
                    return null;
                };
                deliveries.schedule(deliver, latencyMillis + lag.getAsLong(), TimeUnit.MILLISECONDS);
            }
        } catch (IOException reset) {
            // A reset ends the connection as a close does.
        }
        Callable<Void> close = () -> {
            to.close();
            return null;
        };
        deliveries.schedule(close, latencyMillis, TimeUnit.MILLISECONDS);
        deliveries.shutdown();
    }
}
