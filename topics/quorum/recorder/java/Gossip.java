package recorder;

import java.util.ArrayList;
import java.util.List;
import org.apache.cassandra.config.DatabaseDescriptor;
import org.apache.cassandra.gms.ApplicationState;
import org.apache.cassandra.gms.EndpointState;
import org.apache.cassandra.gms.FailureDetector;
import org.apache.cassandra.gms.GossipDigest;
import org.apache.cassandra.gms.GossipDigestSyn;
import org.apache.cassandra.gms.Gossiper;
import org.apache.cassandra.net.Message;
import org.apache.cassandra.net.MessagingService;
import org.apache.cassandra.net.Verb;
import org.apache.cassandra.service.StorageService;

/** Gossip and failure detection, at the recorder's command instead of once a second. */
final class Gossip {
    private static final String CAUSE = "gossip";

    private Gossip() {}

    /** Stopping the gossiper itself would announce a shutdown. */
    static void stopTimer() {
        Internals.occupy(Internals.get(Gossiper.instance, "executor"));
    }

    private static EndpointState state(int node) {
        return Gossiper.instance.getEndpointStateForEndpoint(Topology.address(node));
    }

    /** The members of the ring that this node considers alive. */
    static List<Integer> alive() {
        var ring = StorageService.instance.getTokenMetadata().getAllEndpoints();
        return ring.stream().filter(FailureDetector.instance::isAlive).map(Topology::node).sorted().toList();
    }

    /** The latest heartbeat of each node that has reached this one. */
    static List<Integer> heartbeats() {
        return Topology.nodes().mapToObj(node -> state(node).getHeartBeatState().getHeartBeatVersion()).toList();
    }

    static void beat() {
        state(Topology.self()).updateHeartBeat();
    }

    static void exchangeWith(int peer) throws ReflectiveOperationException {
        List<GossipDigest> digests = new ArrayList<>();
        Internals.call(Gossiper.instance, "makeGossipDigest", new Class<?>[] {List.class}, digests);
        String cluster = DatabaseDescriptor.getClusterName();
        var syn = new GossipDigestSyn(cluster, DatabaseDescriptor.getPartitionerName(), digests);
        var message = Message.out(Verb.GOSSIP_DIGEST_SYN, syn);
        Network.onBehalfOf(CAUSE, () -> MessagingService.instance().send(message, Topology.address(peer)));
    }

    /** Cassandra's task of every second: a heartbeat, gossip with a random peer, and the phi accrual detector. */
    static void runRound() throws ReflectiveOperationException {
        var task = Class.forName(Gossiper.class.getName() + "$GossipTask").getDeclaredConstructor(Gossiper.class);
        task.setAccessible(true);
        Network.onBehalfOf(CAUSE, (Runnable) task.newInstance(Gossiper.instance));
    }

    /** Makes the failure detector forget the intervals between heartbeats so far. */
    static void resetDetector() {
        Topology.nodes().mapToObj(Topology::address).forEach(FailureDetector.instance::remove);
    }

    static void convict(int peer) {
        FailureDetector.instance.forceConviction(Topology.address(peer));
    }

    static void revive(int peer) {
        EndpointState state = state(peer);
        if (!state.isAlive()) {
            Gossiper.runInGossipStageBlocking(() -> Gossiper.instance.realMarkAlive(Topology.address(peer), state));
        }
    }

    /** Cassandra draws the relay for another data centre from the replicas without a "severity", if there are any. */
    static void preferRelays(List<Integer> relays) {
        Topology.nodes().filter(node -> node != Topology.self()).forEach(node -> {
            var severity = StorageService.instance.valueFactory.severity(relays.contains(node) ? 0 : 1);
            // The lowest version keeps this from hiding the node's own news.
            state(node).addApplicationState(ApplicationState.SEVERITY, severity.withVersion(0));
        });
    }
}
