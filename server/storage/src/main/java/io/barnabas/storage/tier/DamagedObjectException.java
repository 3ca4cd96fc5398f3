package io.barnabas.storage.tier;

import java.io.IOException;

/** An object of the {@link BuiltInStore} is not what was written. */
public final class DamagedObjectException extends IOException {
    private static final long serialVersionUID = 1L;

    DamagedObjectException(String key, String reason) {
        super("The object " + key + " is damaged: " + reason + ". Restore it from a backup or an earlier version.");
    }
}
