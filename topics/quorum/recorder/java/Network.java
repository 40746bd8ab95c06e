package recorder;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import org.apache.cassandra.concurrent.Stage;
import org.apache.cassandra.db.ReadCommand;
import org.apache.cassandra.io.util.DataInputBuffer;
import org.apache.cassandra.io.util.DataOutputBuffer;
import org.apache.cassandra.locator.InetAddressAndPort;
import org.apache.cassandra.net.Message;
import org.apache.cassandra.net.MessagingService;
import org.apache.cassandra.net.Verb;
import org.apache.cassandra.utils.Clock;

/** Hands the messages that a script causes to the recorder, which delays or loses them. Repairs use the sockets. */
final class Network {
    /** The query, delivery of hints or round of gossip that this thread works for. */
    private static final ThreadLocal<String> CAUSE = new ThreadLocal<>();
    /** The recorder creates each table on every node, and decides when a dead node is heard from again. */
    private static final Set<Verb> SUPPRESSED = Set.of(Verb.SCHEMA_PUSH_REQ, Verb.SCHEMA_PULL_REQ, Verb.ECHO_REQ);

    /** `body` is the serialised message, or the id of the work that a coordinator has for its own replica. */
    record Packet(String cause, String kind, int sender, int receiver, String body, long expires) {}

    private Network() {}

    static void install() {
        MessagingService.instance().outboundSink.add(Network::usesSocket);
    }

    static String cause() {
        return CAUSE.get();
    }

    static void onBehalfOf(String cause, Runnable work) {
        CAUSE.set(cause);
        try {
            work.run();
        } finally {
            CAUSE.remove();
        }
    }

    static void send(String kind, int receiver, String body, long expires) {
        Node.print(Map.of("packet", new Packet(cause(), kind, Topology.self(), receiver, body, expires)));
    }

    static String kindOf(ReadCommand read) {
        return read.isDigestQuery() ? "DIGEST_REQ" : Verb.READ_REQ.name();
    }

    private static boolean usesSocket(Message<?> message, InetAddressAndPort to) {
        if (SUPPRESSED.contains(message.verb())) {
            return false;
        }
        if (cause() == null) {
            return true;
        }
        try (DataOutputBuffer out = new DataOutputBuffer()) {
            Message.serializer.serialize(message, out, MessagingService.current_version);
            String kind = message.payload instanceof ReadCommand read ? kindOf(read) : message.verb().name();
            String body = Base64.getEncoder().encodeToString(out.toByteArray());
            send(kind, Topology.node(to), body, message.expiresAtNanos());
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }
        return false;
    }

    static void deliver(Packet packet) throws Exception {
        Runnable local = OwnReplica.take(packet.body());
        if (local != null) {
            onBehalfOf(packet.cause(), local);
            return;
        }
        DataInputBuffer in = new DataInputBuffer(Base64.getDecoder().decode(packet.body()));
        InetAddressAndPort sender = Topology.address(packet.sender());
        Message<?> parsed = Message.serializer.deserialize(in, sender, MessagingService.current_version);
        // Serialisation rounds the deadline to milliseconds, and scripts count microseconds.
        Message<?> message = Message.builder(parsed).withExpiresAt(packet.expires()).build();
        // This is the check of InboundMessageHandler, which reads the socket. The handler of writes has its own.
        if (message.verb() != Verb.MUTATION_REQ && Clock.Global.nanoTime() > packet.expires()) {
            return;
        }
        Runnable accept = () -> MessagingService.instance().inboundSink.accept(message);
        if (message.verb().stage == Stage.GOSSIP) {
            Stage.GOSSIP.submit(() -> onBehalfOf(packet.cause(), accept)).get();
        } else {
            onBehalfOf(packet.cause(), accept);
        }
    }

    /** Runs Cassandra's periodic search for requests that have timed out, which writes their hints. */
    static void expireRequests() throws ReflectiveOperationException {
        CAUSE.set("timeouts");
        try {
            Internals.call(MessagingService.instance().callbacks, "expire", new Class<?>[0]);
        } finally {
            CAUSE.remove();
        }
    }
}
