package io.barnabas.tools.dump;

import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The options of {@code kafka-dump-log.sh}. */
final class DumpLogOptions {
    @Heading("What to read")
    @Option(
            names = "--files",
            paramLabel = "FILES",
            required = true,
            description = "Files of a partition's directory, separated by commas: *.log, *.index, *.timeindex,"
                    + " *.txnindex, *.snapshot or leader-epoch-checkpoint. Required.")
    String files;

    @Option(
            names = "--max-bytes",
            paramLabel = "BYTES",
            description = "Print only the batches within this many bytes of each segment. Default: all.")
    int maxBytes = Integer.MAX_VALUE;

    @Heading("Records (by default, only batches are printed)")
    @Option(names = "--deep-iteration", description = "Print each record's offset, timestamp and sizes.")
    boolean deepIteration;

    @Option(names = "--print-data-log", description = "Like --deep-iteration, and print keys and values too.")
    boolean printData;

    @Option(names = "--skip-record-metadata", description = "Leave out each record's offset, timestamp and sizes.")
    boolean skipMetadata;

    @Heading("Decoders (each implies --print-data-log)")
    @Option(names = "--offsets-decoder", description = "Decode the records of __consumer_offsets.")
    boolean offsetsDecoder;

    @Option(names = "--transaction-log-decoder", description = "Decode the records of __transaction_state.")
    boolean transactionDecoder;

    @Option(names = "--remote-log-metadata-decoder", description = "Decode the records of __remote_log_metadata.")
    boolean remoteMetadataDecoder;

    @Option(
            names = "--key-decoder-class",
            paramLabel = "CLASS",
            arity = "0..1",
            fallbackValue = DecoderClass.DEFAULT,
            description = "How to print keys: org.apache.kafka.tools.api.StringDecoder (the default), or"
                    + " LongDecoder, IntegerDecoder or DefaultDecoder (hexadecimal) of that package.")
    String keyDecoder;

    @Option(
            names = "--value-decoder-class",
            paramLabel = "CLASS",
            arity = "0..1",
            fallbackValue = DecoderClass.DEFAULT,
            description = "How to print values. The classes are the same as for keys.")
    String valueDecoder;

    @Heading("Indexes")
    @Option(
            names = "--verify-index-only",
            description = "Compare an index with its segment, and print only mismatches.")
    boolean verifyIndexOnly;

    @Option(names = "--index-sanity-check", description = "Check only the size and the last entry of an index.")
    boolean indexSanityCheck;

    @Option(
            names = "--max-message-size",
            paramLabel = "BYTES",
            description =
                    "The most bytes to read for the batch that an index entry points to. Default: ${DEFAULT-VALUE}.")
    int maxMessageSize = 5 * 1024 * 1024;

    @Heading("Encrypted segments")
    @Option(names = "--key-file", paramLabel = "FILE", description = "The file with the master key.")
    Path keyFile;

    @Option(
            names = "--broker-config",
            paramLabel = "FILE",
            description = "The broker's server.properties. Use the master key that it names, in a file or in Vault.")
    Path brokerConfig;

    @Heading("Not supported")
    @Option(
            names = "--cluster-metadata-decoder",
            description = "Refused: a cluster with ZooKeeper has no KRaft metadata log.")
    boolean clusterMetadataDecoder;

    /** @throws UsageException for the decoder of KRaft's records, and for two master keys */
    void check() {
        if (keyFile != null && brokerConfig != null) {
            throw new UsageException("Give either --key-file or --broker-config");
        }
        if (clusterMetadataDecoder) {
            throw new UsageException(
                    "--cluster-metadata-decoder reads the metadata log of KRaft's controllers, which this cluster with"
                            + " ZooKeeper does not have",
                    "--print-data-log shows the contents as text.");
        }
    }

    LogDump.Depth depth() {
        boolean contents = printData
                || offsetsDecoder
                || transactionDecoder
                || remoteMetadataDecoder
                || keyDecoder != null
                || valueDecoder != null;
        return new LogDump.Depth(contents || deepIteration, contents, skipMetadata);
    }
}
