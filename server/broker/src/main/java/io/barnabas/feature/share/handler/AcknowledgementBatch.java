package io.barnabas.feature.share.handler;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.share.rules.delivery.AcknowledgeType;
import io.barnabas.feature.share.rules.delivery.Acknowledgement;
import java.util.ArrayList;
import java.util.List;

/**
 * Acknowledgements as both APIs have them, not yet checked.
 *
 * @param types one for all offsets, or one for each
 */
record AcknowledgementBatch(long firstOffset, long lastOffset, List<Byte> types) {
    private static final AcknowledgeType[] TYPES = AcknowledgeType.values();

    /** The most ranges for one partition, which is more than can be in flight. A byte of the request can become an object. */
    private static final int MAX_RANGES = 50_000;

    /**
     * Checks the batches of one partition, and splits them where the type changes.
     *
     * @param mayRenew whether the request has announced renewals
     * @throws ApiException INVALID_REQUEST
     */
    static List<Acknowledgement> parse(List<AcknowledgementBatch> batches, boolean mayRenew) {
        List<Acknowledgement> parsed = new ArrayList<>();
        long previousLast = 0;
        for (AcknowledgementBatch batch : batches) {
            if (batch.firstOffset < previousLast
                    || batch.lastOffset < batch.firstOffset
                    || batch.lastOffset == Long.MAX_VALUE) {
                throw invalid("The offsets of acknowledgements must ascend, and must not be negative.");
            }
            batch.addTo(parsed, mayRenew);
            previousLast = batch.lastOffset;
        }
        return parsed;
    }

    private void addTo(List<Acknowledgement> parsed, boolean mayRenew) {
        if (types.size() != 1 && types.size() != lastOffset - firstOffset + 1) {
            throw invalid("A batch of acknowledgements must have one type, or one for each offset.");
        }
        long from = firstOffset;
        for (int i = 0; i < types.size(); i++) {
            byte type = types.get(i);
            boolean isLast = i == types.size() - 1;
            if (isLast || types.get(i + 1) != type) {
                long to = isLast ? lastOffset + 1 : firstOffset + i + 1;
                parsed.add(new Acknowledgement(from, to, typeOf(type, mayRenew)));
                from = to;
                if (parsed.size() > MAX_RANGES) {
                    throw invalid("There are more acknowledgements than records can be in flight.");
                }
            }
        }
    }

    private static AcknowledgeType typeOf(byte id, boolean mayRenew) {
        if (id < 0 || id >= TYPES.length) {
            throw invalid("There is no acknowledgement of type " + id + ".");
        }
        if (TYPES[id] == AcknowledgeType.RENEW && !mayRenew) {
            throw invalid("A request that renews locks must have IsRenewAck.");
        }
        return TYPES[id];
    }

    private static ApiException invalid(String message) {
        return new ApiException(Errors.INVALID_REQUEST, message);
    }
}
