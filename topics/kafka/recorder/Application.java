import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** An ordinary poll loop around Kafka's consumer. It sleeps as its work, and reports all that happens to it. */
final class Application implements Runnable, ConsumerRebalanceListener {
    private enum Commit { AUTO, AFTER, BEFORE, TRANSACTION }

    private static final Duration POLL_TIMEOUT = Duration.ofMillis(100);
    private static final long NANOS_PER_MILLI = 1_000_000;
    private final JsonNode options;
    private final Commit commit;
    private final Random random;
    private final KafkaConsumer<String, String> consumer;
    private final AtomicLong extraMillis = new AtomicLong();
    private final AtomicReference<List<String>> newTopics = new AtomicReference<>();
    private KafkaProducer<String, String> results;
    private volatile boolean isClosing;
    private volatile boolean isAbandoned;

    Application(JsonNode options) {
        this.options = options;
        commit = Commit.valueOf(options.get("commit").asText());
        random = new Random(options.get("name").asText().hashCode());
        var config = Clients.config(options.get("config"));
        consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        subscribe(Clients.texts(options.get("topics")));
    }

    void subscribe(List<String> topics) {
        newTopics.set(topics);
    }

    void slowDown(long millis) {
        extraMillis.addAndGet(millis);
    }

    void closeAfterBatch() {
        isClosing = true;
    }

    void abandon() {
        isClosing = true;
        isAbandoned = true;
    }

    void alignTimers(JsonNode command) throws ReflectiveOperationException {
        var timers = new ClientTimers(consumer, options.get("config").get("group.protocol").asText().equals("classic"));
        timers.heartbeatAt(command.get("heartbeat").asLong());
        if (commit == Commit.AUTO) {
            timers.commitAt(command.get("commit").asLong());
        }
    }

    @Override
    public void run() {
        try (consumer) {
            if (commit == Commit.TRANSACTION) {
                openResults();
            }
            while (!isClosing) {
                pollOnce();
            }
        } catch (RuntimeException fatal) {
            reportError(fatal);
        }
        report("closed", true);
        if (results != null) {
            results.close(Duration.ZERO);
        }
    }

    private void pollOnce() {
        List<String> topics = newTopics.getAndSet(null);
        if (topics != null) {
            consumer.subscribe(topics, this);
        }
        if (consumer.subscription().isEmpty()) {
            sleep(POLL_TIMEOUT.toMillis());
            return;
        }
        var batch = consumer.poll(POLL_TIMEOUT);
        if (batch.isEmpty()) {
            return;
        }
        var ids = new ArrayList<Integer>();
        batch.forEach(record -> ids.add(Workload.idOf(record.value())));
        report("polled", ids);
        if (commit == Commit.TRANSACTION) {
            processInTransaction(batch);
        } else if (commit == Commit.BEFORE && !tryCommit()) {
            seekBack(batch);
        } else {
            for (var record : batch) {
                work();
                reportProcessed(record);
            }
            if (commit == Commit.AFTER) {
                tryCommit();
            }
        }
    }

    private void work() {
        double variation = options.get("spread").asDouble() / 100 * (2 * random.nextDouble() - 1);
        sleep(options.get("process").asDouble() * (1 + variation));
        for (long extra = extraMillis.getAndSet(0); extra > 0; extra = extraMillis.getAndSet(0)) {
            sleep(extra);
        }
    }

    private void sleep(double millis) {
        long end = System.nanoTime() + (long) (millis * NANOS_PER_MILLI);
        while (!isAbandoned && System.nanoTime() < end) {
            LockSupport.parkNanos(Math.min(end - System.nanoTime(), 1000 * NANOS_PER_MILLI));
        }
    }

    private boolean tryCommit() {
        try {
            consumer.commitSync();
            return true;
        } catch (KafkaException failure) {
            reportError(failure);
            return false;
        }
    }

    private void seekBack(ConsumerRecords<String, String> batch) {
        for (var partition : batch.partitions()) {
            if (consumer.assignment().contains(partition)) {
                consumer.seek(partition, batch.records(partition).get(0).offset());
            }
        }
    }

    private void openResults() {
        results = Workload.producer(options.get("results"));
        results.initTransactions();
    }

    private void processInTransaction(ConsumerRecords<String, String> batch) {
        try {
            results.beginTransaction();
            for (var record : batch) {
                work();
                results.send(new ProducerRecord<>(options.get("scratch").asText(), record.key(), "result"));
            }
            results.sendOffsetsToTransaction(batch.nextOffsets(), consumer.groupMetadata());
            results.commitTransaction();
            batch.forEach(this::reportProcessed);
        } catch (KafkaException failure) {
            reportError(failure);
            // A new producer with the same transactional.id aborts the transaction, even if the old one is fenced.
            results.close(Duration.ZERO);
            openResults();
            seekBack(batch);
        }
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        report("member", consumer.groupMetadata().memberId());
        reportPartitions("assigned", partitions);
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        if (partitions.isEmpty()) {
            return;
        }
        reportPartitions("revoked", partitions);
        if (options.get("commits_on_revocation").asBoolean()) {
            tryCommit();
        }
        sleep(options.get("revoke").asLong());
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
        reportPartitions("lost", partitions);
    }

    private void reportPartitions(String kind, Collection<TopicPartition> partitions) {
        report(kind, partitions.stream().map(TopicPartition::toString).toList());
    }

    private void reportProcessed(ConsumerRecord<String, String> record) {
        report("processed", List.of(Workload.idOf(record.value()), System.currentTimeMillis() - record.timestamp()));
    }

    private void reportError(Throwable failure) {
        boolean isWrapper = failure.getClass() == KafkaException.class && failure.getCause() != null;
        System.err.println(options.get("name").asText() + ": " + failure);
        report("error", (isWrapper ? failure.getCause() : failure).getClass().getSimpleName());
    }

    private void report(String kind, Object value) {
        long now = System.currentTimeMillis();
        Clients.print(Map.of("name", options.get("name"), "at", now, "kind", kind, "value", value));
    }
}
