package io.barnabas.server.replica.waiting;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import org.jspecify.annotations.Nullable;

/**
 * The requests and fetch sessions that wait for one partition. Adding and removing take constant time. A request that ends leaves all its
 * lists at once.
 */
public final class WaitList {
    /** Something that waits for several partitions. */
    public interface Waiter {
        /**
         * Called under the list's lock when the partition has changed. It must not block or use another list.
         *
         * @param index the partition's place in the waiter's own order
         */
        void onChange(int index);
    }

    /** One waiter's place in one list. */
    public final class Ticket {
        private final Waiter waiter;
        private final int index;
        private @Nullable Ticket previous;
        private @Nullable Ticket next;
        private boolean listed = true;

        private Ticket(Waiter waiter, int index) {
            this.waiter = waiter;
            this.index = index;
        }

        /** Whether it is in that list. Waits for a notification in progress, during which the waiter may leave. */
        public boolean isIn(@Nullable WaitList list) {
            synchronized (WaitList.this) {
                return listed && list == WaitList.this;
            }
        }

        /** Leaves the list; may be called more than once. */
        public void leave() {
            remove(this);
        }
    }

    @GuardedBy("this")
    private @Nullable Ticket first;

    private volatile int size;

    /**
     * Adds to the list. The caller must check the partition once more afterwards, because a change can come between.
     */
    public synchronized Ticket join(Waiter waiter, int index) {
        Ticket ticket = new Ticket(waiter, index);
        ticket.next = first;
        if (first != null) {
            first.previous = ticket;
        }
        first = ticket;
        size++;
        return ticket;
    }

    /** Notifies all waiting requests of a change. Costs one read when there are none. */
    public void onChange() {
        if (size == 0) {
            return;
        }
        synchronized (this) {
            Ticket ticket = first;
            while (ticket != null) {
                Ticket next = ticket.next;
                ticket.waiter.onChange(ticket.index);
                ticket = next;
            }
        }
    }

    public int size() {
        return size;
    }

    private synchronized void remove(Ticket ticket) {
        if (!ticket.listed) {
            return;
        }
        ticket.listed = false;
        if (ticket.previous == null) {
            first = ticket.next;
        } else {
            ticket.previous.next = ticket.next;
        }
        if (ticket.next != null) {
            ticket.next.previous = ticket.previous;
        }
        size--;
    }
}
