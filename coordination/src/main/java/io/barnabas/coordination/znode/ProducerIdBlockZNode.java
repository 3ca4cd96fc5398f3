package io.barnabas.coordination.znode;

import io.barnabas.common.Json;
import io.barnabas.metadata.ProducerIdBlock;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** {@code /latest_producer_id_block}: the last allocated block of producer ids. */
public final class ProducerIdBlockZNode {
    public static final String PATH = "/latest_producer_id_block";

    private static final int VERSION = 1;

    private ProducerIdBlockZNode() {}

    public static byte[] encode(ProducerIdBlock block) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("version", VERSION);
        json.put("broker", block.brokerId());
        json.put("block_start", Long.toString(block.firstProducerId()));
        json.put("block_end", Long.toString(block.lastProducerId()));
        return Json.bytes(json);
    }

    /**
     * Decodes the last block. Empty before the first block was allocated.
     *
     * @throws IllegalArgumentException if the data is invalid
     */
    public static Optional<ProducerIdBlock> decode(byte @Nullable [] data) {
        if (data == null || data.length == 0) {
            return Optional.empty();
        }
        Fields fields = Fields.of(PATH, data);
        return Optional.of(new ProducerIdBlock(
                fields.integer("broker"), fields.number("block_start"), fields.number("block_end")));
    }
}
