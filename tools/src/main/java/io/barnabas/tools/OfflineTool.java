package io.barnabas.tools;

import io.barnabas.cli.Syntax;
import io.barnabas.common.config.ConfigException;
import io.barnabas.coordination.store.MetadataStoreException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.NoSuchFileException;

/** The base of our own commands that work on ZooKeeper and on the files of stopped brokers. It reports a failure in one sentence. */
public abstract class OfflineTool extends Tool {

    protected OfflineTool(PrintStream out, PrintStream err) {
        super(Syntax.STANDARD, out, err);
    }

    @Override
    protected int failed(Exception failure) {
        if (failure instanceof ConfigException invalid) {
            err.println(invalid.explanation());
        } else if (failure instanceof NoSuchFileException missing) {
            err.println(missing.getFile() + " does not exist.");
        } else {
            boolean hasSentence = failure.getMessage() != null && !(failure instanceof IOException);
            err.println(hasSentence ? failure.getMessage() : failure);
        }
        if (failure instanceof CommandFailure known) {
            hint(known.hint());
        } else if (MetadataStoreException.codeOf(failure) == MetadataStoreException.Code.NO_AUTH) {
            hint("log in to ZooKeeper as the brokers do: see --zookeeper and --zk-tls-config-file in --help.");
        }
        return FAILURE;
    }
}
