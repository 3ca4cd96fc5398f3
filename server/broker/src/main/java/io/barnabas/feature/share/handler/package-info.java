/** The handlers of the APIs with which share consumers get and acknowledge records (KIP-932). */
package io.barnabas.feature.share.handler;
