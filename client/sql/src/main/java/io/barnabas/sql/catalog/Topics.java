package io.barnabas.sql.catalog;

import java.util.List;
import java.util.Set;

/** The topics of a cluster. */
public interface Topics extends AutoCloseable {
    /** The topics that the user may see. */
    Set<String> names();

    /** Some values of a topic, the newest last. The id of a schema is in front of each. Deletions are left out. */
    List<byte[]> sample(String topic);

    /** Creates a topic with the broker's defaults. */
    void create(String topic);

    @Override
    void close();
}
