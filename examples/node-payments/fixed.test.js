import { test } from 'node:test';
import { payOnce } from './payments.js';

test('a customer pays', () => payOnce('ann', 30));
