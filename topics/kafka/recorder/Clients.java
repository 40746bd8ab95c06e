import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Hosts Kafka's clients. Reads one JSON command per line, and prints one JSON reply or event per line. */
public final class Clients {
    static final ObjectMapper JSON = new ObjectMapper();
    private static final Map<String, Application> CONSUMERS = new ConcurrentHashMap<>();
    private static final Map<String, Workload> WORKLOADS = new ConcurrentHashMap<>();
    private static final Map<String, DelayingProxy> PROXIES = new ConcurrentHashMap<>();
    private static volatile Administrator administrator;

    public static void main(String[] arguments) throws IOException {
        var input = new BufferedReader(new InputStreamReader(System.in));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            JsonNode command = JSON.readTree(line);
            new Thread(() -> reply(command)).start();
        }
        Runtime.getRuntime().halt(0);
    }

    private static void reply(JsonNode command) {
        try {
            print(Map.of("reply", command.get("id"), "value", execute(command)));
        } catch (Exception failure) {
            print(Map.of("reply", command.get("id"), "failure", failure.toString()));
        }
    }

    private static Object execute(JsonNode command) throws Exception {
        String name = command.path("name").asText();
        switch (command.get("command").asText()) {
            case "proxy" -> PROXIES.put(name, new DelayingProxy(command));
            case "delay" -> PROXIES.get(name).setDelays(command);
            case "connect" -> administrator = new Administrator(command.get("servers").asText());
            case "start" -> {
                var consumer = new Application(command);
                CONSUMERS.put(name, consumer);
                new Thread(consumer).start();
            }
            case "align" -> CONSUMERS.get(name).alignTimers(command);
            case "slow" -> CONSUMERS.get(name).slowDown(command.get("ms").asLong());
            case "subscribe" -> CONSUMERS.get(name).subscribe(texts(command.get("topics")));
            case "close" -> CONSUMERS.get(name).closeAfterBatch();
            case "abandon" -> CONSUMERS.remove(name).abandon();
            case "open-producers" -> WORKLOADS.put(name, new Workload(command));
            case "produce" -> WORKLOADS.get(name).produce(command);
            case "close-producers" -> {
                return WORKLOADS.remove(name).close();
            }
            default -> {
                return administrator.execute(command);
            }
        }
        return true;
    }

    static void print(Map<String, Object> message) {
        System.out.println(JSON.valueToTree(message).toString());
    }

    static Map<String, Object> config(JsonNode node) {
        return JSON.convertValue(node, new TypeReference<>() {});
    }

    static List<String> texts(JsonNode node) {
        return JSON.convertValue(node, new TypeReference<>() {});
    }

    static void sleepUntil(long epochMillis) throws InterruptedException {
        Thread.sleep(Math.max(0, epochMillis - System.currentTimeMillis()));
    }
}
