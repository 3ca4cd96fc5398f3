package io.barnabas.sql.planner;

import io.barnabas.sql.connector.TopicSink;
import java.util.Optional;
import org.apache.calcite.rel.RelNode;
import org.apache.flink.table.planner.plan.metadata.FlinkRelMetadataQuery;
import org.apache.flink.table.planner.plan.nodes.calcite.Sink;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalRel;
import org.apache.flink.table.planner.plan.utils.ChangelogPlanUtils;
import org.apache.flink.table.planner.plan.utils.UpsertKeyUtil;

/** Gives the target of an INSERT the key that the planner derives for the query's rows. Topics declare no primary key. */
final class SinkKeys {
    private SinkKeys() {}

    static RelNode setKey(RelNode root) {
        if (root instanceof Sink sink && sink.tableSink() instanceof TopicSink topic) {
            FlinkRelMetadataQuery metadata =
                    FlinkRelMetadataQuery.reuseOrCreate(root.getCluster().getMetadataQuery());
            RelNode query = sink.getInput();
            // An upsert key is a unique key whose changes also arrive in order.
            Optional<int[]> key = UpsertKeyUtil.smallestKey(
                    query instanceof StreamPhysicalRel ? metadata.getUpsertKeys(query) : metadata.getUniqueKeys(query));
            if (key.isEmpty()
                    && query instanceof StreamPhysicalRel stream
                    && !ChangelogPlanUtils.isInsertOnly(stream)) {
                throw new IllegalArgumentException("The query changes earlier rows, but has no key to say which."
                        + " Select all columns of its GROUP BY unchanged."
                        + " Or use a window, an inner join or --until-now");
            }
            key.ifPresent(topic::setKey);
        }
        return root;
    }
}
