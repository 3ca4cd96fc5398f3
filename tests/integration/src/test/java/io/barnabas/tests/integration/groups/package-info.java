/** Classic consumer groups and their offsets, also with Apache's broker as the previous coordinator. */
package io.barnabas.tests.integration.groups;
