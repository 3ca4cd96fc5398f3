package io.barnabas.sql.output;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import org.apache.flink.types.Row;
import org.apache.flink.types.RowKind;

/**
 * Prints the rows of one result. Later rows can change earlier ones. Flink reports a change as the removal of the old row and the
 * addition of the new one. Thread-safe.
 */
public abstract class ResultPrinter {
    @GuardedBy("this")
    private Row replaced;

    @GuardedBy("this")
    private boolean finished;

    public final synchronized void add(Row row) {
        if (finished) {
            return;
        }
        if (row.getKind() == RowKind.UPDATE_AFTER && replaced != null) {
            update(replaced, row);
            replaced = null;
            return;
        }
        removeReplaced();
        switch (row.getKind()) {
            case INSERT, UPDATE_AFTER -> insert(row);
            case UPDATE_BEFORE -> replaced = row;
            case DELETE -> delete(row);
        }
    }

    /** Deletes a retracted row that no new row has replaced. A filter can let the old row pass and not the new one. */
    @GuardedBy("this")
    private void removeReplaced() {
        if (replaced != null) {
            delete(replaced);
            replaced = null;
        }
    }

    /** Shows everything so far. */
    public final synchronized void flush() {
        if (!finished) {
            show();
        }
    }

    /** Shows the last rows. Later ones are ignored. */
    public final synchronized void finish() {
        if (!finished) {
            removeReplaced();
            show();
            end();
            finished = true;
        }
    }

    protected abstract void insert(Row row);

    protected abstract void update(Row before, Row after);

    protected abstract void delete(Row row);

    protected abstract void show();

    protected abstract void end();
}
