package io.barnabas.simulation.client;

import io.barnabas.common.Uuid;
import io.barnabas.common.message.EraseRecordsRequestData;
import io.barnabas.common.message.EraseRecordsResponseData;
import io.barnabas.common.message.RewrapKeysRequestData;
import io.barnabas.common.message.RewrapKeysResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.KeyHashes;
import io.barnabas.simulation.world.SimNetwork;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/** The operator who erases keys and has keys wrapped again. An erasure is repeated until it succeeds. */
public final class SimDataOfficer extends SimClient {
    private static final long BACKOFF_MS = 300;

    private final SimAdmin admin;

    public SimDataOfficer(SimNetwork network, int node, List<Integer> brokers, SimAdmin admin) {
        super(network, "data officer", node, brokers);
        this.admin = admin;
    }

    public void erase(Uuid id, List<String> topics, Collection<ByteBuffer> keys) {
        byte[] secret = new byte[KeyHashes.SECRET_BYTES];
        queue.random().nextBytes(secret);
        KeyHashes hashes =
                KeyHashes.of(secret, keys.stream().map(ByteBuffer::array).toList());
        erase(new EraseRecordsRequestData()
                .setId(id)
                .setSecret(secret)
                .setHashes(hashes.hashes())
                .setTopics(topics));
    }

    private void erase(EraseRecordsRequestData request) {
        Runnable again = () -> later(BACKOFF_MS, () -> erase(request));
        this.<EraseRecordsResponseData>send(
                anyBroker(), request, 0, response -> unless(response.errorCode(), again), again);
    }

    /** @param answered learns whether the broker has begun the rotation */
    public void rewrap(int broker, Consumer<Boolean> answered, Runnable unanswered) {
        this.<RewrapKeysResponseData>send(
                broker,
                new RewrapKeysRequestData(),
                0,
                response -> answered.accept(response.errorCode() == Errors.NONE.code()),
                unanswered);
    }

    private static void unless(short errorCode, Runnable again) {
        if (errorCode != Errors.NONE.code()) {
            again.run();
        }
    }

    /** Moves a random replica to other brokers, or to a directory of its broker. */
    public void move() {
        if (queue.random().nextInt(3) == 0) {
            admin.reassign(admin.anyMovable());
        } else {
            moveToDirectory(
                    anyBroker(), admin.anyMovable(), "/d" + queue.random().nextInt(2));
        }
    }
}
