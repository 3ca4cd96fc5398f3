package io.barnabas.console.action;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.TopicSettings;
import io.barnabas.console.cluster.TopicSettings.Setting;
import io.barnabas.console.page.Frame;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import java.util.Comparator;
import java.util.List;

/** The forms of the actions for the cluster or for one topic, or how to enable them. */
public final class ActionsPage implements Page {
    private final boolean enabled;
    private final TopicSettings settings;
    private final int brokerId;
    private final Templates templates;

    /** @param enabled whether this broker allows actions */
    public ActionsPage(boolean enabled, TopicSettings settings, int brokerId, Templates templates) {
        this.enabled = enabled;
        this.settings = settings;
        this.brokerId = brokerId;
        this.templates = templates;
    }

    /**
     * The content of the page.
     *
     * @param topic empty for the actions of the cluster
     * @param settings of the topic; empty if the user may not see them
     */
    public record Actions(boolean enabled, String topic, List<Setting> settings) {}

    @Override
    public Response show(Request request, User user) {
        String topic = request.parameter("topic");
        List<Setting> all =
                enabled && !topic.isEmpty() && user.maySee(AclOperation.DESCRIBE_CONFIGS, ResourceType.TOPIC, topic)
                        ? settings.request(topic).join().stream()
                                .sorted(Comparator.comparing(Setting::name))
                                .toList()
                        : List.of();
        return templates.render(
                "actions",
                new Frame(Section.ACTIONS.title(), Section.ACTIONS, user, brokerId),
                new Actions(enabled, topic, all));
    }
}
