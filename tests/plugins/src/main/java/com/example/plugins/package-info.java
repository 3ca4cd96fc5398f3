/** One small plugin for each of Apache Kafka's interfaces, as a third party would write it. */
package com.example.plugins;
