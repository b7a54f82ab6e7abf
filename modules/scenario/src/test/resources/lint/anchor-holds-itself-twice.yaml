scenario: each level has twice the items of the last
description: &a [*a, *a]
