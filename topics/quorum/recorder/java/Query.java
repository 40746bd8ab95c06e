package recorder;

import java.util.Map;
import org.apache.cassandra.cql3.QueryProcessor;
import org.apache.cassandra.cql3.UntypedResultSet;
import org.apache.cassandra.db.ConsistencyLevel;
import org.apache.cassandra.exceptions.RequestTimeoutException;
import org.apache.cassandra.exceptions.UnavailableException;
import org.apache.cassandra.service.QueryState;
import org.apache.cassandra.transport.Dispatcher.RequestTime;
import org.apache.cassandra.transport.messages.ResultMessage;
import org.apache.cassandra.utils.Clock;

/** A client's statement, which this node coordinates. */
record Query(String cause, String cql, ConsistencyLevel level) {
    void begin() {
        Waiter.begin(cause, () -> Node.print(Map.of("cause", cause, "outcome", outcome())));
    }

    private String outcome() {
        // Some deadlines pass only when the clock is beyond them, so the query begins a nanosecond early.
        RequestTime start = new RequestTime(Clock.Global.nanoTime() - 1);
        try {
            ResultMessage result = QueryProcessor.process(cql, level, QueryState.forInternalCalls(), start);
            if (result instanceof ResultMessage.Rows rows) {
                UntypedResultSet found = UntypedResultSet.create(rows.result);
                return found.isEmpty() ? "nothing" : "v" + found.one().getInt("value");
            }
            return "ok";
        } catch (UnavailableException error) {
            return "unavailable";
        } catch (RequestTimeoutException error) {
            return "timeout";
        }
    }
}
