package io.barnabas.console.action;

import io.barnabas.common.Time;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.search.Filter;
import io.barnabas.console.access.User;
import io.barnabas.console.action.MessageSending.Target;
import io.barnabas.console.integration.SchemaDecoder;
import io.barnabas.console.messages.CommittedScan;
import io.barnabas.console.messages.CommittedScan.FetchException;
import io.barnabas.console.messages.MessageSearch;
import io.barnabas.console.messages.MessagesPage;
import io.barnabas.console.messages.MessagesPage.Link;
import io.barnabas.console.messages.SearchForm;
import io.barnabas.console.messages.SearchRange;
import io.barnabas.console.page.Address;
import io.barnabas.console.page.Format;
import io.barnabas.http.Request;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.TopicImage;
import io.barnabas.server.handler.Auditor.Subject;
import io.barnabas.server.link.PartitionOffsets;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** Sends the results of a search to a topic, for example to replay dead letters. Thread-safe. */
final class Replay implements Action {
    static final String PATH = "/actions/replay";

    private static final long MAX_SEARCH_MS = 10_000;
    /** The HTTP server and proxies wait a minute, and the user must learn what was sent. */
    private static final long MAX_SENDING_MS = 20_000;
    /** The HTTP server and proxies accept request lines of 8 kB. */
    private static final int MAX_ADDRESS_CHARS = 7_500;

    // Each takes a page thread for long. They are separate, so that previews cannot hold up a confirmation.
    private final Semaphore previews = new Semaphore(1);
    private final Semaphore transfers = new Semaphore(1);

    private final Supplier<MetadataImage> metadata;
    private final MessageSearch search;
    private final PartitionOffsets offsets;
    private final SchemaDecoder decoder;
    private final MessageSending sending;
    private final Time time;

    Replay(
            Supplier<MetadataImage> metadata,
            MessageSearch search,
            PartitionOffsets offsets,
            SchemaDecoder decoder,
            MessageSending sending,
            Time time) {
        this.metadata = metadata;
        this.search = search;
        this.offsets = offsets;
        this.decoder = decoder;
        this.sending = sending;
        this.time = time;
    }

    @Override
    public ActionPlan plan(Request request, User user) {
        TopicImage to = Checks.topic(
                metadata.get(),
                user,
                ApiKeys.PRODUCE,
                AclOperation.WRITE,
                request.parameter("to").strip());
        TopicImage from = source(user, request.parameter(MessagesPage.TOPIC));
        if (!previews.tryAcquire()) {
            throw new ActionException("Another preview is searching messages. Reload this page in a few seconds.");
        }
        try {
            return plan(request, user, from, to);
        } catch (IllegalArgumentException | ParseException | FetchException e) {
            throw new ActionException(e.getMessage());
        } finally {
            previews.release();
        }
    }

    private ActionPlan plan(Request request, User user, TopicImage from, TopicImage to)
            throws ParseException, FetchException {
        SearchForm form = SearchForm.of(request, from.indexLimit() - 1);
        SearchRange range = SearchRange.of(request, form, offsets);
        String address = PATH + form.address("to", to.name()).substring(MessagesPage.PATH.length()) + "&";
        String longest = address + new SearchRange(range.ends(), range.ends()).parameters();
        if (longest.length() > MAX_ADDRESS_CHARS) {
            throw new ActionException("The search covers too many partitions. Choose one partition, or a later time.");
        }
        Target target = sending.new Target(from.name(), to, user);
        CommittedScan scan =
                new CommittedScan(search, from.name(), form.toFilter(decoder.forUser(user)), MAX_SEARCH_MS);
        ReplaySelection selection = new ReplaySelection(range, scan, target);
        List<String> notes = new ArrayList<>(scan.leftOut());
        selection.leftOut().ifPresent(notes::add);
        int count = selection.entries().size();
        List<Link> rest = link("Search the rest", address, selection.rest(count));
        if (!rest.isEmpty() && (selection.isFull() || scan.isSpent())) {
            notes.add("The search is not complete. One preview takes up to "
                    + Format.count(ReplaySelection.MAX_MESSAGES, "message") + ", "
                    + Format.bytes(ReplaySelection.MAX_BYTES) + " and " + Format.duration(MAX_SEARCH_MS) + ".");
        }
        if (count == 0) {
            throw new ActionException("The search found no messages to send. " + String.join(" ", notes), rest);
        }
        if (!rest.isEmpty()) {
            notes.add("After you confirm, a link leads to the rest.");
        }
        if (selection.tombstones() > 0 && !target.isCompacted()) {
            notes.add("The copies include " + Format.count(selection.tombstones(), "tombstone")
                    + ". Tombstones delete nothing here, because " + to.name() + " is not compacted.");
        }
        notes.add(
                "The copies have the stored bytes of key, value and headers, and the present time. The originals stay in "
                        + from.name() + ".");
        String warning = warning(target, selection);
        ReplayTransfer transfer = new ReplayTransfer(selection.entries(), to.name(), sending, time);
        return new ActionPlan(
                Subject.of(ApiKeys.PRODUCE, ResourceType.TOPIC, to.name()),
                "Send " + Format.count(count, "message") + " of " + from.name() + " to topic " + to.name(),
                warning,
                notes,
                List.of("Source partition", "Messages"),
                selection.rows(),
                Address.of(MessagesPage.PATH, MessagesPage.TOPIC, to.name()),
                confirming -> {
                    Target present = checkAgain(confirming, from, to);
                    Checks.noNewWarning(warning, warning(present, selection));
                    return send(transfer, from.name(), present);
                },
                () -> report(transfer, selection, address));
    }

    private TopicImage source(User user, String name) {
        Checks.permission(user, ApiKeys.FETCH, AclOperation.READ, ResourceType.TOPIC, name);
        TopicImage topic = metadata.get().topic(name);
        if (topic == null) {
            throw new ActionException("There is no topic " + name + ".");
        }
        return topic;
    }

    /** Null if there is none. */
    private static String warning(Target target, ReplaySelection selection) {
        List<String> warnings = new ArrayList<>();
        if (target.isCompacted()) {
            warnings.add(
                    "The target is compacted. Each copy replaces the value of its key for good, even a newer one.");
            if (selection.tombstones() > 0) {
                warnings.add("The copies include " + Format.count(selection.tombstones(), "tombstone")
                        + ". A tombstone deletes its key.");
            }
        }
        target.encryptionWarning().ifPresent(warnings::add);
        return warnings.isEmpty() ? null : String.join(" ", warnings);
    }

    private Target checkAgain(User user, TopicImage from, TopicImage to) {
        MetadataImage image = metadata.get();
        Checks.sameTopic(image, user, ApiKeys.PRODUCE, AclOperation.WRITE, to);
        if (!source(user, from.name()).topicId().equals(from.topicId())) {
            throw new ActionException(from.name() + " was deleted and created again.");
        }
        // The target can have more partitions by now.
        return sending.new Target(from.name(), image.topic(to.name()), user);
    }

    private List<String> send(ReplayTransfer transfer, String from, Target target) {
        if (!transfers.tryAcquire()) {
            return List.of("The results of another search are being sent. Continue in half a minute.");
        }
        try {
            transfer.run(new CommittedScan(search, from, new Filter("", ""), MAX_SENDING_MS), target);
            return List.of();
        } catch (ActionException | FetchException e) {
            return List.of(e.getMessage());
        } finally {
            transfers.release();
        }
    }

    private static ActionPlan.Report report(ReplayTransfer transfer, ReplaySelection selection, String address) {
        List<String> notes = new ArrayList<>(transfer.notes());
        List<Link> links = new ArrayList<>(link(
                transfer.unknown() == 0 ? "Preview the rest" : "They are missing: preview the rest with them",
                address,
                selection.rest(transfer.sent())));
        if (transfer.unknown() > 0) {
            links.addAll(link(
                    "They have arrived: preview the rest without them",
                    address,
                    selection.rest(transfer.sent() + transfer.unknown())));
        }
        if (!links.isEmpty()) {
            notes.add("A part of the search remains.");
        }
        return new ActionPlan.Report(notes, links);
    }

    /** Empty if nothing remains. The link keeps the ends of the range, so that it does not find copies that return to the source. */
    private static List<Link> link(String title, String address, SearchRange rest) {
        return rest.starts().isEmpty() ? List.of() : List.of(new Link(title, address + rest.parameters()));
    }
}
