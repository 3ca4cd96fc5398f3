package io.barnabas.console.metrics;

import io.barnabas.http.Body;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Iterator;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes families one after the other, in parts. A value that cannot be read is left out. */
final class MetricsText implements Body {
    /** The media type of the text. */
    static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private static final Logger LOG = LoggerFactory.getLogger(MetricsText.class);
    private static final int PART_BYTES = 32 * 1024;

    private final Iterator<MetricFamily<?>> families;
    private final SampleBuffer buffer = new SampleBuffer();
    private MetricFamily<?> family;
    private int next;

    MetricsText(List<MetricFamily<?>> families) {
        this.families = families.iterator();
    }

    @Override
    public boolean writePart(OutputStream out) throws IOException {
        boolean more = true;
        while (more && buffer.length() < PART_BYTES) {
            if (family != null && next < family.items().size()) {
                writeNext();
            } else if (families.hasNext()) {
                family = families.next();
                next = 0;
                family.begin(buffer);
            } else {
                more = false;
            }
        }
        buffer.sendTo(out);
        return more;
    }

    private void writeNext() {
        int before = buffer.length();
        try {
            family.write(next++, buffer);
        } catch (RuntimeException e) {
            buffer.truncate(before);
            LOG.debug("A value of {} cannot be read", family.name(), e);
        }
    }
}
