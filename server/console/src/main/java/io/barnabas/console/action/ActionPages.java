package io.barnabas.console.action;

import io.barnabas.common.SchemaEncoder;
import io.barnabas.common.Time;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.BalancerClient;
import io.barnabas.console.cluster.ReplicaSizes;
import io.barnabas.console.cluster.TopicSettings;
import io.barnabas.console.groups.ClusterGroups;
import io.barnabas.console.groups.GroupTable;
import io.barnabas.console.integration.JsonSource;
import io.barnabas.console.integration.SchemaDecoder;
import io.barnabas.console.messages.MessageSearch;
import io.barnabas.console.messages.MessagesPage.Link;
import io.barnabas.console.page.Frame;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.TopicImage;
import io.barnabas.server.handler.Auditor;
import io.barnabas.server.handler.Auditor.Outcome;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.PartitionOffsets;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shows what an action would change, makes the change when the user confirms it, and shows the result. */
public final class ActionPages {
    /** The path of {@link #confirm}. */
    public static final String CONFIRM = "/actions/confirm";
    /** A preview that takes POST, because a message does not belong into an address. */
    public static final String PRODUCE = "/actions/produce";

    /** The preview of an edited message, which takes POST too. */
    public static final String EDIT = "/actions/edit";

    private static final Logger LOG = LoggerFactory.getLogger(ActionPages.class);
    private static final Pattern CONTROL_CHARACTERS = Pattern.compile("\\p{Cntrl}");
    private static final int MAX_ROWS = 100;

    private final Time time;
    private final PendingPlans pending;
    private final int brokerId;
    private final Templates templates;
    private final Auditor auditor;

    public ActionPages(Time time, int brokerId, Templates templates, Auditor auditor) {
        this.time = time;
        this.pending = new PendingPlans(time);
        this.brokerId = brokerId;
        this.templates = templates;
        this.auditor = auditor;
    }

    /**
     * The pages that show what each action would change, by their path.
     *
     * @param topicDefaults the settings that a topic has on this broker unless it sets them
     * @param encoders null if the broker has no schema registry
     * @param connect null if the broker has no address of Kafka Connect
     */
    public Map<String, Page> previews(
            BrokerClient brokers,
            ClusterGroups groups,
            PartitionOffsets offsets,
            Supplier<MetadataImage> metadata,
            Supplier<Map<String, String>> topicDefaults,
            Supplier<SchemaEncoder> encoders,
            SchemaDecoder decoder,
            JsonSource connect) {
        TopicSettings settings = new TopicSettings(brokers, brokerId);
        ReplicaSizes sizes = new ReplicaSizes(brokers, metadata);
        BiFunction<TopicImage, User, StoredMessages> stored =
                (topic, user) -> new StoredMessages(topic, offsets, sizes, user);
        TopicAlteration alteration = new TopicAlteration(metadata, brokers, stored, topicDefaults, brokerId, time);
        TopicDeletion deletion =
                new TopicDeletion(metadata, brokers, settings, stored, new GroupTable(groups, offsets));
        MessageSearch search = new MessageSearch(brokers, metadata, offsets, time);
        MessageSending sending = new MessageSending(
                metadata, brokers, search, settings, user -> decoder.encodersFor(user, encoders), time);
        MessageEditing editing = new MessageEditing(sending);
        ConnectorActions connectors = new ConnectorActions(connect);
        return Map.ofEntries(
                Map.entry("/actions/offsets", preview(new OffsetReset(metadata, groups, offsets, brokers))),
                Map.entry("/actions/delete-group", preview(new GroupDeletion(groups, brokers))),
                Map.entry("/actions/topic", preview(new TopicCreation(metadata, brokers))),
                Map.entry("/actions/setting", preview(alteration::planSetting)),
                Map.entry("/actions/partitions", preview(alteration::planPartitions)),
                Map.entry("/actions/empty-topic", preview(deletion::planEmptying)),
                Map.entry("/actions/delete-topic", preview(deletion::planDeletion)),
                Map.entry(
                        MessageForm.PATH,
                        form((request, user) -> request.parameter("offset").isEmpty()
                                ? sending.newForm(request, user)
                                : editing.form(request, user))),
                Map.entry(EDIT, preview(editing::plan)),
                Map.entry(PRODUCE, preview(sending::planNew)),
                Map.entry("/actions/resend", preview(sending::planCopy)),
                Map.entry(Replay.PATH, preview(new Replay(metadata, search, offsets, decoder, sending, time))),
                Map.entry("/actions/leaders", preview(new LeaderElection(metadata, brokers, brokerId))),
                Map.entry("/actions/pause-connector", preview(connectors::planPause)),
                Map.entry("/actions/resume-connector", preview(connectors::planResumption)),
                Map.entry("/actions/restart-connector", preview(connectors::planRestart)));
    }

    /** The pages that show what each change of the balancer would do, by their path. */
    public Map<String, Page> balancerPreviews(BalancerClient balancer) {
        BalancerActions actions = new BalancerActions(balancer);
        return Map.of(
                "/actions/balance", preview(actions::planExecution),
                "/actions/pause-balancer", preview(actions::planPause),
                "/actions/resume-balancer", preview(actions::planResumption),
                "/actions/demote", preview(actions::planDemotion),
                "/actions/undemote", preview(actions::planUndemotion),
                "/actions/drain", preview(actions::planDrain),
                "/actions/undrain", preview(actions::planUndrain));
    }

    /**
     * The content of a page.
     *
     * @param notes one sentence each
     * @param problems why something is not possible or did not work, one sentence each. With a token: what can be lost
     * @param moreRows the number of rows that are not shown
     * @param token confirms the change. Null if there is nothing to confirm
     * @param next the address of a page that shows the result. Null if there is none
     * @param links the previews of what is left to do
     */
    public record Step(
            String title,
            List<String> notes,
            List<String> problems,
            List<String> columns,
            List<List<String>> rows,
            int moreRows,
            String token,
            String next,
            List<Link> links) {}

    /** The page that shows what an action would change. */
    Page preview(Action action) {
        return (request, user) -> {
            ActionPlan plan;
            try {
                plan = action.plan(request, user);
            } catch (ActionException e) {
                return impossible(e.getMessage(), e.links, user);
            }
            List<List<String>> rows =
                    plan.rows().subList(0, Math.min(MAX_ROWS, plan.rows().size()));
            return render(
                    new Step(
                            plan.title(),
                            plan.notes(),
                            plan.warning() == null ? List.of() : List.of(plan.warning()),
                            plan.columns(),
                            rows,
                            plan.rows().size() - rows.size(),
                            pending.add(plan, user.principal()),
                            null,
                            List.of()),
                    user);
        };
    }

    /** The page with the form for a message. */
    private Page form(BiFunction<Request, User, MessageForm> content) {
        return (request, user) -> {
            try {
                MessageForm form = content.apply(request, user);
                return templates.render("compose", new Frame(form.title(), Section.TOPICS, user, brokerId), form);
            } catch (ActionException e) {
                return impossible(e.getMessage(), user);
            }
        };
    }

    /** Keeps a plan whose preview has a page of its own, and returns the token that confirms it. */
    String offer(ActionPlan plan, User user) {
        return pending.add(plan, user.principal());
    }

    /** Makes the change that the user has confirmed, and shows the result. */
    public Response confirm(Request request, User user) {
        ActionPlan plan = pending.take(request.parameter("token"), user.principal());
        if (plan == null) {
            return impossible(
                    "This change was made already, or it was not confirmed within ten minutes. Start again to see what would"
                            + " change now.",
                    user);
        }
        String title = oneLine(plan.title());
        LOG.info("{} at {} started a change in the console: {}", user.principal(), user.clientAddress(), title);
        List<String> problems;
        Outcome outcome = Outcome.UNKNOWN;
        ActionPlan.Report report;
        try {
            problems = plan.change().apply(user);
            outcome = problems.isEmpty() ? Outcome.OK : Outcome.UNKNOWN;
        } catch (ActionException e) {
            problems = List.of(e.getMessage());
            outcome = e instanceof UnknownOutcomeException ? Outcome.UNKNOWN : Outcome.REFUSED;
        } finally {
            report = plan.report().get();
            report.notes().forEach(note -> LOG.info("{}: {}", title, oneLine(note)));
            String action =
                    report.notes().isEmpty() ? plan.title() : plan.title() + ". " + String.join(" ", report.notes());
            auditor.onConsoleAction(user, plan.subject(), action, outcome);
        }
        if (problems.isEmpty()) {
            LOG.info("The change is complete: {}", title);
        } else {
            LOG.warn("The change failed fully or in part: {}. First error: {}", title, oneLine(problems.get(0)));
        }
        return render(
                new Step(
                        plan.title(),
                        problems.isEmpty()
                                ? List.of(("Done. " + String.join(" ", report.notes())).strip())
                                : report.notes(),
                        problems.subList(0, Math.min(MAX_ROWS, problems.size())),
                        List.of(),
                        List.of(),
                        0,
                        null,
                        plan.next(),
                        report.links()),
                user);
    }

    /** Sanitizes a text for the log. Clients choose the names of groups, and could forge log lines with them. */
    private static String oneLine(String text) {
        return CONTROL_CHARACTERS.matcher(text).replaceAll("?");
    }

    Response impossible(String reason, User user) {
        return impossible(reason, List.of(), user);
    }

    private Response impossible(String reason, List<Link> links, User user) {
        return render(
                new Step(
                        "This is not possible", List.of(), List.of(reason), List.of(), List.of(), 0, null, null, links),
                user);
    }

    private Response render(Step step, User user) {
        return templates.render("action", new Frame(step.title(), Section.ACTIONS, user, brokerId), step);
    }
}
