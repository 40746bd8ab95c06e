import java.io.IOException;

/** Runs a broker or controller. It dies with the recorder, however that ends, because its input is then closed. */
public final class Server {
    public static void main(String[] arguments) throws IOException {
        String clusterId = arguments[0];
        String file = arguments[1];
        String[] format = {"format", "--ignore-formatted", "--cluster-id", clusterId, "--config", file};
        kafka.tools.StorageTool.execute(format, System.err);
        new Thread(() -> kafka.Kafka.main(new String[] {file})).start();
        System.in.readAllBytes();
        Runtime.getRuntime().halt(0);
    }
}
