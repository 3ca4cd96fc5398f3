package io.barnabas.console.messages;

import io.barnabas.common.search.Filter;

/**
 * The offsets of a partition at one moment.
 *
 * @param stable the first offset of the oldest open transaction, or else the end
 * @param end the high watermark
 */
record Extent(long start, long stable, long end) {
    /** The offset after the last one that a search with this filter can show. */
    long endFor(Filter filter) {
        return filter.includesUncommitted() ? end : stable;
    }

    /** The nearest offset from the start to the end. */
    long clamp(long offset) {
        return Math.max(start, Math.min(end, offset));
    }
}
