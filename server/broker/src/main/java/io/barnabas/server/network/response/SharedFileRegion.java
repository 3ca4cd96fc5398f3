package io.barnabas.server.network.response;

import io.barnabas.common.record.FileRecords;
import io.netty.channel.DefaultFileRegion;
import java.nio.channels.FileChannel;

/** A part of a log segment that is sent by sendfile. The file belongs to the log and stays open. */
final class SharedFileRegion extends DefaultFileRegion {
    private final FileRecords records;

    SharedFileRegion(FileRecords records) {
        super(records.channel(), records.position(), records.sizeInBytes());
        this.records = records;
        records.countSender(1);
    }

    FileChannel file() {
        return records.channel();
    }

    @Override
    protected void deallocate() {
        // The superclass would close the file here.
        records.countSender(-1);
    }
}
