package io.barnabas.console.action;

import io.barnabas.console.access.PooledAuthorizer;
import io.barnabas.console.integration.IntegrationPages;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Templates;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.BrokerView;
import io.barnabas.server.link.BrokerClient;
import java.util.Map;
import java.util.function.Supplier;

/** Creates the previews for ACLs, users, quotas and schemas. */
public final class AdminActions {
    private final ActionPages pages;
    private final AclChanges acls;
    private final UserChanges users;
    private final QuotaChanges quotas;
    private final SchemaRegistration schemas;

    public AdminActions(
            BrokerView broker,
            BrokerClient brokers,
            PooledAuthorizer authorizer,
            ActionPages pages,
            Templates templates) {
        int id = broker.brokerId();
        Supplier<BrokerIdentity> identity = () -> BrokerIdentity.find(broker, brokers, authorizer);
        Supplier<MetadataImage> metadata = broker.broker().metadataCache()::image;
        this.pages = pages;
        this.acls = new AclChanges(brokers, id, metadata, authorizer, identity);
        this.users = new UserChanges(brokers, id, metadata, authorizer, identity);
        this.quotas = new QuotaChanges(brokers, id, identity);
        this.schemas = new SchemaRegistration(IntegrationPages.registry(broker.config()), pages, id, templates);
    }

    /** The previews that take GET, by their path. */
    public Map<String, Page> previews() {
        return Map.of(
                "/actions/acl", pages.preview(acls::planCreation),
                "/actions/delete-acl", pages.preview(acls::planDeletion),
                "/actions/delete-user", pages.preview(users::planDeletion),
                "/actions/quota", pages.preview(quotas::planLimit),
                "/actions/delete-quota", pages.preview(quotas::planDeletion));
    }

    /** The previews that take only POST, because passwords and schemas do not belong into an address. */
    public Map<String, Page> postedPreviews() {
        return Map.of("/actions/user", pages.preview(users::planPassword), "/actions/schema", schemas);
    }
}
