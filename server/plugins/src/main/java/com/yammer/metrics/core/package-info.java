/** One class of ours in Yammer's package. Only there can code extend Yammer's metrics and add them to a registry. */
package com.yammer.metrics.core;
