package io.barnabas.console.page;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.console.access.User;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import java.util.Map;
import java.util.Set;

/**
 * The pages for every user whom the console admits. All others need Describe on the cluster.
 *
 * <p>The console asks the cluster with the brokers' permissions. So add a page only if it checks the user's permission
 * for all that it shows, including totals, graphs and errors.
 */
public final class OpenPages {
    static final Set<String> PATHS = Set.of(
            "/topics",
            "/messages",
            "/topic",
            "/topic/consumers",
            "/topic/settings",
            "/topic/schema",
            "/groups",
            "/group",
            "/schemas",
            "/schema",
            "/search",
            "/actions",
            "/actions/topic",
            "/actions/setting",
            "/actions/partitions",
            "/actions/empty-topic",
            "/actions/delete-topic",
            "/actions/compose",
            "/actions/produce",
            "/actions/edit",
            "/actions/resend",
            "/actions/replay",
            "/actions/offsets",
            "/actions/delete-group",
            "/actions/confirm");

    private OpenPages() {}

    /** Shows the page if the user may open it. A user who may not open the overview begins with the topics. */
    static Response show(Page page, Request request, User user) {
        if (request.path().equals(Section.OVERVIEW.path()) && !user.mayDescribeCluster()) {
            return Response.text(303, "See the topics.", Map.of("Location", Section.TOPICS.path()));
        }
        return PATHS.contains(request.path())
                        || user.may(AclOperation.DESCRIBE, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME)
                ? page.show(request, user)
                : Response.text(
                        403, user.refusal(AclOperation.DESCRIBE, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME));
    }
}
