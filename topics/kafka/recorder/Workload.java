import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** The producers of one script. They send the model's records at the model's times. */
final class Workload {
    private static final String PADDING = " ".repeat(1000);
    private final List<KafkaProducer<String, String>> producers = new ArrayList<>();
    private final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();

    Workload(JsonNode command) {
        for (int index = 0; index < command.get("count").asInt(); index++) {
            var producer = producer(command.get("config"));
            Clients.texts(command.get("topics")).forEach(producer::partitionsFor);
            // The model's producers are already connected to every broker.
            for (var partition : producer.partitionsFor(command.get("scratch").asText())) {
                producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), null, ""));
            }
            producers.add(producer);
        }
        producers.forEach(KafkaProducer::flush);
    }

    static KafkaProducer<String, String> producer(JsonNode config) {
        return new KafkaProducer<>(Clients.config(config), new StringSerializer(), new StringSerializer());
    }

    static int idOf(String value) {
        return Integer.parseInt(value.substring(value.indexOf(':') + 1, value.indexOf(';')));
    }

    void produce(JsonNode command) throws InterruptedException {
        for (JsonNode record : command.get("records")) {
            Clients.sleepUntil(command.get("zero").asLong() + record.get("at").asLong());
            var producer = producers.get(record.get("producer").asInt());
            String topic = record.get("topic").asText();
            int id = record.get("id").asInt();
            int key = record.get("key").asInt();
            Integer partition = null;
            if (key > 0 && command.get("even").asBoolean()) {
                partition = (key - 1) % producer.partitionsFor(topic).size();
            }
            String value = "record:" + id + ";" + PADDING;
            var message = new ProducerRecord<>(topic, partition, key > 0 ? "k" + key : null, value);
            producer.send(message, (sent, failure) -> {
                if (failure == null) {
                    acknowledged.add(id);
                }
            });
        }
    }

    /** Returns the ids of the acknowledged records. */
    Set<Integer> close() {
        producers.forEach(producer -> producer.close(Duration.ZERO));
        return acknowledged;
    }
}
