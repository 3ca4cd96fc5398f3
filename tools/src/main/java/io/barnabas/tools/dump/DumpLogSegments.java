package io.barnabas.tools.dump;

import io.barnabas.cli.Syntax;
import io.barnabas.storage.encryption.KeyUnavailableException;
import io.barnabas.storage.encryption.TopicKeyFile;
import io.barnabas.tools.Tool;
import io.barnabas.tools.ToolException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kafka-dump-log.sh}: prints log segments and their index files. */
@Command(
        name = "kafka-dump-log.sh",
        description = "Prints and checks the files in which a broker stores a partition. It needs no running broker.",
        footer = {
            "# Print the batches of a segment, and whether their checksums are valid",
            "kafka-dump-log.sh --files data/kafka-logs/orders-0/00000000000000000000.log",
            "# Print its records with their keys and values",
            "kafka-dump-log.sh --files data/kafka-logs/orders-0/00000000000000000000.log --print-data-log"
        })
public final class DumpLogSegments extends Tool {
    private static final String LEADER_EPOCHS = "leader-epoch-checkpoint";

    @Mixin
    final DumpLogOptions options = new DumpLogOptions();

    private final SegmentOpener opener = new SegmentOpener(options);
    private final TextOutput text;
    private final Findings findings = new Findings();

    DumpLogSegments(PrintStream out, PrintStream err) {
        super(Syntax.JOPT, out, err);
        this.text = new TextOutput(out);
    }

    public static void main(String[] args) {
        exit(new DumpLogSegments(System.out, System.err), args);
    }

    @Override
    public Integer call() throws IOException {
        options.check();
        boolean complete = true;
        for (String file : options.files.split(",")) {
            complete &= dump(file);
        }
        text.flush();
        findings.print(err);
        return complete ? SUCCESS : FAILURE;
    }

    @Override
    protected int failed(Exception failure) {
        if (failure instanceof TextOutput.ReaderGoneException) {
            return SUCCESS;
        }
        text.flush();
        if (failure instanceof KeyUnavailableException unavailable) {
            err.println(failure.getMessage());
            hint(
                    unavailable.isNewer()
                            ? null
                            : "give the master key with --key-file FILE, or the broker's settings with --broker-config FILE. A copy of a"
                                    + " segment needs the file " + TopicKeyFile.NAME + " of its partition next to it.");
            return FAILURE;
        }
        Throwable shown = failure;
        String cure;
        if (failure instanceof DamageException damage) {
            shown = damage.failure();
            cure = cureOfDamage(damage.position());
        } else if (failure instanceof UndecodableException undecodable) {
            shown = undecodable.failure();
            cure = undecodable.getMessage();
        } else {
            cure = cure(failure);
        }
        err.println(kafkaText(shown));
        if (cure == null) {
            hint(failure);
        } else {
            hint(cure);
        }
        return FAILURE;
    }

    private static String cureOfDamage(int position) {
        return "the batch at position " + position + " cannot be read. "
                + (position == 0 ? "Is this a segment of a log?" : "--max-bytes " + position + " dumps all before it.");
    }

    private static String cure(Exception failure) {
        if (failure instanceof NoSuchFileException) {
            return "there is no such file. Segments lie in the folders of log.dirs: "
                    + "<log.dirs>/<topic>-<partition>/<first offset, 20 digits>.log, .index and .timeindex.";
        }
        if (failure instanceof NumberFormatException) {
            return "a segment's files are named after its first offset, like 00000000000000000000.log: give a copy such "
                    + "a name.";
        }
        return null;
    }

    /** Returns false if it has skipped the file. */
    private boolean dump(String argument) throws IOException {
        SegmentFiles files = new SegmentFiles(path(argument));
        text.ascii("Dumping ").text(files.shown()).line();
        switch (files.suffix()) {
            case ".log", ".checkpoint" -> dumpLog(files);
            case ".index" -> indexes().dumpOffsets(files, options.maxMessageSize);
            case ".timeindex" -> indexes().dumpTimes(files);
            case ".snapshot" -> {
                return new SmallFiles(text).dumpProducerSnapshot(files.path(), err);
            }
            case ".txnindex" -> new SmallFiles(text).dumpTransactionIndex(files);
            default -> {
                if (files.name().equals(LEADER_EPOCHS)) {
                    new SmallFiles(text).dumpLeaderEpochs(files.path());
                } else {
                    text.flush();
                    err.println("Ignoring unknown file " + files.shown());
                    return false;
                }
            }
        }
        return true;
    }

    private static Path path(String argument) {
        try {
            return Path.of(argument);
        } catch (InvalidPathException e) {
            throw ToolException.illegal(e.getMessage());
        }
    }

    private IndexDump indexes() {
        return new IndexDump(opener, text, findings, options.indexSanityCheck, options.verifyIndexOnly);
    }

    private void dumpLog(SegmentFiles files) throws IOException {
        LogDump dump = new LogDump(text, findings, options.depth(), decoder());
        int maxBytes = options.maxBytes;
        if (files.suffix().equals(".log")) {
            long baseOffset = files.baseOffset();
            text.ascii("Log starting offset: ").number(baseOffset).line();
        }
        try (SegmentFile segment = opener.open(files.path())) {
            int left = dump.dump(segment, files.absolute(), maxBytes);
            if (left > 0 && maxBytes == Integer.MAX_VALUE) {
                text.ascii("Found ").number(left).ascii(" invalid bytes at the end of ");
                text.text(files.name()).line();
            }
        }
    }

    private RecordDecoder decoder() {
        if (options.offsetsDecoder) {
            return new OffsetsDecoder();
        }
        if (options.transactionDecoder) {
            return new TransactionLogDecoder();
        }
        if (options.remoteMetadataDecoder) {
            return new RemoteMetadataDecoder();
        }
        text.flush();
        DecoderClass values = decoderClass(options.valueDecoder);
        return new PlainDecoder(decoderClass(options.keyDecoder), values);
    }

    private DecoderClass decoderClass(String name) {
        return DecoderClass.named(name == null ? DecoderClass.DEFAULT : name, out);
    }
}
