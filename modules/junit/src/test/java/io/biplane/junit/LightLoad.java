package io.biplane.junit;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * For tests that need some clients, but not many: a run costs half of one with the default load.
 */
@Retention(RetentionPolicy.RUNTIME)
@Scenario(set = {"load.kv.clients=3", "load.kv.rate=10/s", "load.kv.keys=5"})
@interface LightLoad {}
