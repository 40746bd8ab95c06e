import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Finds the highest rate that the machine sustains, restarts a group under it, and prints the outcome as JSON. */
public final class LoadedDeploy {
    private static final String TOPIC = "orders";
    private static final String GROUP = "readers";
    private static final int PARTITIONS = 12;
    private static final int CONSUMERS = 4;
    private static final int RESTART_S = 5;
    private static final int REVOKE_MS = 1000;
    private static final int COMMIT_MS = 1000;
    private static final int DEPLOY_AT_S = 3;
    private static final int SPAN_S = 60;
    private static final int PROBE_MS = 6000;
    private static final int SAMPLE_MS = 500;
    /** A group that catches up reads faster than the producer writes, so the rate leaves the machine room for that. */
    private static final double SHARE_OF_PEAK = 0.5;
    /** The share of their time for which the consumers work. */
    private static final double LOAD = 0.6;
    private static final byte[] VALUE = new byte[16];

    private final String servers;
    private final List<Member> members = new ArrayList<>();
    private final AtomicLong written = new AtomicLong();
    private final AtomicLong repeated = new AtomicLong();
    private final AtomicLong longestPauseMs = new AtomicLong();
    /** For each partition, the offset after its furthest processed record. */
    private final AtomicLongArray reached = new AtomicLongArray(PARTITIONS);
    /** For each partition, since when it has no reader; 0 while it has one. */
    private final AtomicLongArray pausedSince = new AtomicLongArray(PARTITIONS);
    private volatile long nanosPerRecord;
    private volatile long deployMs;

    private LoadedDeploy(String servers) {
        this.servers = servers;
    }

    public static void main(String[] arguments) throws Exception {
        try (var admin = Admin.create(Map.of("bootstrap.servers", arguments[0]))) {
            admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 1))).all().get();
            Clients.print(new LoadedDeploy(arguments[0]).record(admin));
        }
        Runtime.getRuntime().halt(0);
    }

    private Map<String, Object> record(Admin admin) throws Exception {
        for (int index = 0; index < CONSUMERS; index++) {
            members.add(new Member(index));
        }
        Map<String, Object> config = Map.of("bootstrap.servers", servers, "batch.size", 1 << 16);
        var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
        // The first probe only lets the JVMs compile their code.
        produce(producer, Integer.MAX_VALUE, PROBE_MS);
        long peakRate = produce(producer, Integer.MAX_VALUE, PROBE_MS) * 1000 / PROBE_MS;
        long rate = Math.min(2_000_000, (long) (peakRate * SHARE_OF_PEAK) / 10_000 * 10_000);
        long microsPerRecord = Math.max(1, Math.round(1e6 * LOAD * CONSUMERS / rate));
        while (lag(admin) > 0 || !isStable()) {
            sleep(100);
        }

        nanosPerRecord = 1000 * microsPerRecord;
        longestPauseMs.set(0);
        long writtenBefore = written.get();
        int generationBefore = members.get(0).generation;
        long zero = System.currentTimeMillis();
        new Thread(() -> produce(producer, rate, 1000 * SPAN_S)).start();
        new Thread(this::deploy).start();
        var lags = new ArrayList<Long>();
        var waiting = new ArrayList<Long>();
        for (long at = SAMPLE_MS; at <= 1000 * (SPAN_S + 1); at += SAMPLE_MS) {
            Clients.sleepUntil(zero + at);
            waiting.add(waiting());
            lags.add(lag(admin));
        }

        String link = "#/kafka?partitions=%d&consumers=%d&rate=%d&process=%dus&spread=0&size=16&keys=0&producers=1&brokers=1"
                + "&copies=1&net=1&batch=500&every=%d&restart=%d&revoke=%d&span=%d&do=%ds:deploy";
        var outcome = new HashMap<String, Object>();
        outcome.put("link", link.formatted(
                PARTITIONS, CONSUMERS, rate, microsPerRecord, COMMIT_MS, RESTART_S, REVOKE_MS, SPAN_S, DEPLOY_AT_S));
        outcome.put("peak_rate", peakRate);
        outcome.put("produced", written.get() - writtenBefore);
        outcome.put("repeated", repeated.get());
        outcome.put("rebalances", members.get(0).generation - generationBefore);
        outcome.put("longest_pause_ms", longestPauseMs.get());
        outcome.put("deploy_ms", deployMs);
        outcome.put("lag", lags);
        outcome.put("waiting", waiting);
        return outcome;
    }

    /** Sends records to the partitions in turn. Returns how many that were. */
    private long produce(KafkaProducer<byte[], byte[]> producer, long rate, long millis) {
        long start = System.currentTimeMillis();
        long sent = 0;
        for (long elapsed = 0; elapsed < millis; ) {
            elapsed = Math.min(millis, System.currentTimeMillis() - start);
            long due = Math.min(rate * elapsed / 1000, sent + 50_000);
            if (sent == due) {
                sleep(1);
            }
            for (; sent < due; sent++) {
                producer.send(new ProducerRecord<>(TOPIC, (int) (sent % PARTITIONS), null, VALUE), (done, failure) -> {
                    if (failure == null) {
                        written.incrementAndGet();
                    }
                });
            }
        }
        producer.flush();
        return sent;
    }

    private long waiting() {
        long waiting = written.get();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            waiting -= reached.get(partition);
        }
        return Math.max(0, waiting);
    }

    private long lag(Admin admin) throws Exception {
        var committed = admin.listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata().get().values();
        return written.get() - committed.stream().mapToLong(OffsetAndMetadata::offset).sum();
    }

    /** As in the model, each step begins when the group has been stable for a second. */
    private void deploy() {
        sleep(1000 * DEPLOY_AT_S);
        long start = System.currentTimeMillis();
        for (int index = 0; index < CONSUMERS; index++) {
            members.get(index).close();
            sleep(1000 * RESTART_S);
            members.set(index, new Member(index));
            while (!isStable()) {
                sleep(20);
            }
            sleep(1000);
        }
        deployMs = System.currentTimeMillis() - start;
    }

    private boolean isStable() {
        int generation = members.get(0).generation;
        return generation > 0 && members.stream().allMatch(member -> member.generation == generation);
    }

    private static void sleep(long millis) {
        sleepUntil(System.nanoTime() + millis * 1_000_000);
    }

    private static void sleepUntil(long nanos) {
        while (System.nanoTime() < nanos) {
            LockSupport.parkNanos(nanos - System.nanoTime());
        }
    }

    /** A consumer that sleeps as its work. */
    private final class Member implements ConsumerRebalanceListener {
        /** How much of the time for a batch may have been spent in the client, or in a sleep that took too long. */
        private static final long CREDIT_NANOS = 5_000_000;
        private final KafkaConsumer<byte[], byte[]> consumer;
        private final Thread thread = new Thread(this::run);
        private volatile int generation;
        private volatile boolean isClosing;

        Member(int index) {
            Map<String, Object> config = Map.of(
                    "bootstrap.servers", servers,
                    "group.id", GROUP,
                    "client.id", "C" + (index + 1),
                    "auto.offset.reset", "earliest",
                    "auto.commit.interval.ms", COMMIT_MS);
            consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
            thread.start();
        }

        private void run() {
            consumer.subscribe(List.of(TOPIC), this);
            long busyUntil = 0;
            while (!isClosing) {
                var batch = consumer.poll(Duration.ofMillis(100));
                busyUntil = Math.max(busyUntil, System.nanoTime() - CREDIT_NANOS) + batch.count() * nanosPerRecord;
                sleepUntil(busyUntil);
                for (var partition : batch.partitions()) {
                    var records = batch.records(partition);
                    long first = records.get(0).offset();
                    long end = first + records.size();
                    long before = reached.getAndAccumulate(partition.partition(), end, Math::max);
                    repeated.addAndGet(Math.max(0, Math.min(before, end) - first));
                }
            }
            consumer.close();
        }

        void close() {
            isClosing = true;
            while (thread.isAlive()) {
                sleep(5);
            }
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            partitions.forEach(it -> pausedSince.set(it.partition(), System.currentTimeMillis()));
            sleep(REVOKE_MS);
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            for (var partition : partitions) {
                long since = pausedSince.getAndSet(partition.partition(), 0);
                if (since > 0) {
                    longestPauseMs.accumulateAndGet(System.currentTimeMillis() - since, Math::max);
                }
            }
            generation = consumer.groupMetadata().generationId();
        }
    }
}
