"""Random values survive their snapshots, and are printed as Python reads them."""

import ast
import pickle
import random
import unittest

from distsys.values import pickled, shape, show


def value(dice, depth, is_key=False):
    if depth == 0 or dice.random() < 0.3:
        return dice.choice([None, True, -7, 2**70, 0.5, "", "ä'\"\n}", b"\0"])
    kind = tuple if is_key else dice.choice([tuple, list, set, dict])
    parts = [value(dice, depth - 1, is_key or kind in (set, dict)) for _ in range(dice.randrange(4))]
    return {key: value(dice, depth - 1) for key in parts} if kind is dict else kind(parts)


class Values(unittest.TestCase):
    def test_random_values(self):
        for seed in range(2000):
            original = value(random.Random(seed), 4)
            copy = pickle.loads(pickled(original))
            self.assertEqual(ast.literal_eval(show(copy)), original, seed)
            self.assertEqual((show(copy), shape(copy)), (show(original), shape(original)), seed)

    def test_a_shape_tells_flags_apart_but_not_numbers(self):
        self.assertEqual(shape((1, True, [1])), shape((2, True, [2, 3])))
        self.assertEqual(len({shape((1, True, [1])), shape((1, False, [1])), shape((1, True, []))}), 3)
