package io.barnabas.console.topics;

import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourcePatternFilter;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.console.access.User;
import io.barnabas.console.page.Slice;
import io.barnabas.console.page.Sorting;
import io.barnabas.console.page.TopicTab;
import io.barnabas.http.Request;
import io.barnabas.metadata.TopicImage;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The ACLs that apply to a topic by its name, by a prefix, or by the wildcard.
 *
 * @param acls see {@link io.barnabas.console.access.PooledAuthorizer#acls}
 */
public record PermissionsTab(Supplier<Optional<List<AclBinding>>> acls) implements TopicPage.Reader {
    private static final TopicTab TAB = TopicTab.PERMISSIONS;

    /**
     * The content of the page.
     *
     * @param problem the reason why the other parts are null; empty if there is none
     */
    public record Permissions(String problem, Sorting<AclBinding> by, Slice<AclBinding> rows) {}

    /** The topics to which an ACL applies, in words. */
    public static String scope(AclBinding acl) {
        ResourcePattern pattern = acl.pattern();
        if (pattern.patternType() == PatternType.PREFIXED) {
            return "topics that begin with " + pattern.name();
        }
        return pattern.name().equals(ResourcePattern.WILDCARD) ? "all topics" : "this topic";
    }

    @Override
    public Permissions read(TopicImage topic, Request request, User user) {
        try {
            return acls.get()
                    .map(all -> matching(all, topic.name(), request))
                    .orElse(new Permissions(
                            "This broker uses no ACLs, because authorizer.class.name is not set. All clients may do everything.",
                            null,
                            null));
        } catch (ApiException e) {
            return new Permissions("The authorizer does not list ACLs. " + e.getMessage(), null, null);
        }
    }

    private static Permissions matching(List<AclBinding> all, String topic, Request request) {
        ResourcePatternFilter filter = new ResourcePatternFilter(ResourceType.TOPIC, topic, PatternType.MATCH);
        String sort = request.parameter(Sorting.SORT);
        Sorting<AclBinding> by = new Sorting<AclBinding>(
                        sort.isEmpty() ? "principal" : sort, value -> TAB.address(topic, Sorting.SORT, value))
                .text("principal", acl -> acl.entry().principal())
                .text("permission", acl -> acl.entry().permissionType().title())
                .text("operation", acl -> acl.entry().operation().title())
                .text("host", acl -> acl.entry().host())
                .text("scope", PermissionsTab::scope);
        // The authorizer has no order, and equal rows must not change their page.
        List<AclBinding> rows = by.sort(all.stream()
                .filter(acl -> filter.matches(acl.pattern()))
                .sorted(Comparator.comparing(AclBinding::toString))
                .toList());
        return new Permissions(
                "",
                by,
                Slice.of(
                        rows,
                        request.parameter(Slice.FROM),
                        from -> TAB.address(topic, Sorting.SORT, sort, Slice.FROM, from)));
    }
}
