/** The seeds that a user names: {@link io.biplane.search.seeds.SeedList}. */
package io.biplane.search.seeds;
