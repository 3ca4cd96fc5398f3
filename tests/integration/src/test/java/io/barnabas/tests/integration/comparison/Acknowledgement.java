package io.barnabas.tests.integration.comparison;

import java.util.List;

/**
 * An acknowledgement batch of KIP-932. ShareFetch and ShareAcknowledge each have their own class for it.
 *
 * @param last inclusive
 * @param types one for all offsets, or one for each
 */
record Acknowledgement(long first, long last, List<Byte> types) {
    static final byte GAP = 0;
    static final byte ACCEPT = 1;
    static final byte RELEASE = 2;
    static final byte REJECT = 3;
    static final byte RENEW = 4;

    static Acknowledgement of(long offset, byte type) {
        return new Acknowledgement(offset, offset, List.of(type));
    }

    byte typeOf(long offset) {
        return types.get(types.size() == 1 ? 0 : (int) (offset - first));
    }

    @Override
    public String toString() {
        return first + "-" + last + types;
    }
}
