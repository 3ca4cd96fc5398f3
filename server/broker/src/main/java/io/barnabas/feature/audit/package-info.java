/**
 * The audit log: one JSON line for each change, denial and failed login. {@link io.barnabas.feature.audit.BrokerAuditor} turns events into
 * entries, and {@link io.barnabas.feature.audit.AuditLog} writes them. See docs/secure/audit.md.
 */
@NullMarked
package io.barnabas.feature.audit;

import org.jspecify.annotations.NullMarked;
