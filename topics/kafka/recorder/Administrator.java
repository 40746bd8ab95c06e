import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** The commands that use Kafka's admin client. */
final class Administrator {
    private final Admin admin;

    Administrator(String servers) {
        admin = Admin.create(
                Map.of("bootstrap.servers", servers, "request.timeout.ms", 5000, "default.api.timeout.ms", 5000));
    }

    Object execute(JsonNode command) throws ExecutionException, InterruptedException {
        String topic = command.path("topic").asText();
        String group = command.path("group").asText();
        switch (command.get("command").asText()) {
            case "create-topic" -> {
                var assignment = new HashMap<Integer, List<Integer>>();
                replicas(command).forEach(brokers -> assignment.put(assignment.size(), brokers));
                Map<String, String> config = Clients.JSON.convertValue(command.get("config"), new TypeReference<>() {});
                admin.createTopics(List.of(new NewTopic(topic, assignment).configs(config))).all().get();
            }
            case "grow" -> {
                var partitions = NewPartitions.increaseTo(command.get("count").asInt(), replicas(command));
                admin.createPartitions(Map.of(topic, partitions)).all().get();
            }
            case "delete-topics" -> admin.deleteTopics(Clients.texts(command.get("topics"))).all().get();
            case "commit-zero" -> {
                var offsets = new HashMap<TopicPartition, OffsetAndMetadata>();
                for (int index = 0; index < command.get("count").asInt(); index++) {
                    offsets.put(new TopicPartition(topic, index), new OffsetAndMetadata(0));
                }
                admin.alterConsumerGroupOffsets(group, offsets).all().get();
            }
            case "set-session" -> {
                var entry = new ConfigEntry("consumer.session.timeout.ms", command.get("ms").asText());
                var change = new AlterConfigOp(entry, AlterConfigOp.OpType.SET);
                var resource = new ConfigResource(ConfigResource.Type.GROUP, group);
                admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all().get();
            }
            case "elect-preferred" -> admin.electLeaders(ElectionType.PREFERRED, null).partitions().get();
            default -> {
                return query(command, group);
            }
        }
        return true;
    }

    private Object query(JsonNode command, String group) throws ExecutionException, InterruptedException {
        var answer = new HashMap<String, Object>();
        switch (command.get("command").asText()) {
            case "group" -> {
                var described = admin.describeConsumerGroups(List.of(group)).all().get().get(group);
                var shares = described.members().stream().mapToInt(it -> it.assignment().topicPartitions().size());
                return Map.of("state", described.groupState().toString(), "assigned", shares.sum());
            }
            case "committed" -> admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get()
                    .forEach((partition, offset) -> answer.put(partition.toString(), offset.offset()));
            case "partitions" -> {
                var topics = admin.describeTopics(Clients.texts(command.get("topics"))).allTopicNames().get();
                topics.forEach((name, topic) -> topic.partitions().forEach(partition -> {
                    int leader = partition.leader() == null ? 0 : Math.max(0, partition.leader().id());
                    var isr = partition.isr().stream().map(Node::id).sorted().toList();
                    answer.put(name + "-" + partition.partition(), Map.of("leader", leader, "isr", isr));
                }));
            }
            default -> throw new IllegalArgumentException("unknown command: " + command);
        }
        return answer;
    }

    private static List<List<Integer>> replicas(JsonNode command) {
        return Clients.JSON.convertValue(command.get("replicas"), new TypeReference<>() {});
    }
}
