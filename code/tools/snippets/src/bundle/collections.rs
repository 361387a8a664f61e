//! Maps, sets and queues for the Rust Playground, which replace those of the standard library in a bundle.
//!
//! A snippet has up to a dozen types of maps, and compiling a B-tree for each took half of its processor time. These are
//! sorted lists, fast enough for the short runs of a snippet. The code uses few closures and adapters, because each type of
//! map would compile its own.

use std::borrow::Borrow;
use std::cmp::Ordering::{self, Greater, Less};
use std::fmt::{self, Debug};
use std::ops::{Bound, Deref, DerefMut, Index, Range, RangeBounds};
use std::{mem, slice, vec};

/// Methods of lists that are long in the standard library, and that it compiles anew for each type. In a bundle, all
/// modules use this trait, and its methods come before those of slices.
pub trait Short<T> {
    fn sort_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);
    fn sort(&mut self)
    where
        T: Ord;
    fn sort_unstable(&mut self)
    where
        T: Ord;
    fn sort_by_key<K: Ord>(&mut self, key: impl FnMut(&T) -> K);
    fn sort_unstable_by_key<K: Ord>(&mut self, key: impl FnMut(&T) -> K);
    fn join(&self, between: &str) -> String
    where
        T: AsRef<str>;
    fn retain_(&mut self, wanted: impl FnMut(&T) -> bool);
    fn insert(&mut self, at: usize, element: T);
    fn remove(&mut self, at: usize) -> T;
}

impl<T> Short<T> for Vec<T> {
    fn sort_by(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        let all: &mut [T] = self;
        let mut end = 1;
        while end < all.len() {
            let mut at = end;
            while at > 0 && compare(&all[at], &all[at - 1]) == Less {
                all.swap(at, at - 1);
                at -= 1;
            }
            end += 1;
        }
    }
    fn sort(&mut self)
    where
        T: Ord,
    {
        Short::sort_by(self, T::cmp);
    }
    fn sort_unstable(&mut self)
    where
        T: Ord,
    {
        Short::sort_by(self, T::cmp);
    }
    fn sort_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        Short::sort_by(self, |a, b| key(a).cmp(&key(b)));
    }
    fn sort_unstable_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        Short::sort_by(self, |a, b| key(a).cmp(&key(b)));
    }
    fn join(&self, between: &str) -> String
    where
        T: AsRef<str>,
    {
        let mut text = String::new();
        for (place, part) in self.iter().enumerate() {
            if place > 0 {
                text += between;
            }
            text += part.as_ref();
        }
        text
    }
    fn retain_(&mut self, mut wanted: impl FnMut(&T) -> bool) {
        let all: &mut [T] = self;
        let (mut at, mut kept) = (0, 0);
        while at < all.len() {
            if wanted(&all[at]) {
                all.swap(at, kept);
                kept += 1;
            }
            at += 1;
        }
        self.truncate(kept);
    }
    fn insert(&mut self, at: usize, element: T) {
        self.push(element);
        let all: &mut [T] = self;
        let mut last = all.len() - 1;
        while last > at {
            all.swap(last, last - 1);
            last -= 1;
        }
    }
    fn remove(&mut self, at: usize) -> T {
        let all: &mut [T] = self;
        let mut place = at + 1;
        while place < all.len() {
            all.swap(place, place - 1);
            place += 1;
        }
        self.pop().expect("the list is empty")
    }
}

/// Methods of iterators. Those of the standard library take a detour through several functions, which it compiles anew for
/// each closure. A bundle calls these instead: it writes `.any_(…)` where the sources have `.any(…)`.
pub trait Steps: Iterator + Sized {
    fn collect_<C: Collected<Self::Item>>(self) -> C {
        C::collected(self)
    }
    fn filter_<F: FnMut(&Self::Item) -> bool>(self, wanted: F) -> Filter<Self, F> {
        Filter(self, wanted)
    }
    fn filter_map_<T, F: FnMut(Self::Item) -> Option<T>>(self, change: F) -> FilterMap<Self, F> {
        FilterMap(self, change)
    }
    fn any_(&mut self, mut wanted: impl FnMut(Self::Item) -> bool) -> bool {
        while let Some(item) = self.next() {
            if wanted(item) {
                return true;
            }
        }
        false
    }
    fn all_(&mut self, mut wanted: impl FnMut(Self::Item) -> bool) -> bool {
        while let Some(item) = self.next() {
            if !wanted(item) {
                return false;
            }
        }
        true
    }
    fn find_(&mut self, mut wanted: impl FnMut(&Self::Item) -> bool) -> Option<Self::Item> {
        while let Some(item) = self.next() {
            if wanted(&item) {
                return Some(item);
            }
        }
        None
    }
    fn find_map_<T>(&mut self, mut change: impl FnMut(Self::Item) -> Option<T>) -> Option<T> {
        while let Some(item) = self.next() {
            let changed = change(item);
            if changed.is_some() {
                return changed;
            }
        }
        None
    }
    fn position_(&mut self, mut wanted: impl FnMut(Self::Item) -> bool) -> Option<usize> {
        let mut at = 0;
        while let Some(item) = self.next() {
            if wanted(item) {
                return Some(at);
            }
            at += 1;
        }
        None
    }
    fn fold_<T>(mut self, mut value: T, mut change: impl FnMut(T, Self::Item) -> T) -> T {
        while let Some(item) = self.next() {
            value = change(value, item);
        }
        value
    }
    fn for_each_(mut self, mut act: impl FnMut(Self::Item)) {
        while let Some(item) = self.next() {
            act(item);
        }
    }
    fn count_(mut self) -> usize {
        let mut number = 0;
        while self.next().is_some() {
            number += 1;
        }
        number
    }
    fn max_(mut self) -> Option<Self::Item>
    where
        Self::Item: Ord,
    {
        let mut best = self.next()?;
        while let Some(item) = self.next() {
            if item >= best {
                best = item;
            }
        }
        Some(best)
    }
    fn min_(mut self) -> Option<Self::Item>
    where
        Self::Item: Ord,
    {
        let mut best = self.next()?;
        while let Some(item) = self.next() {
            if item < best {
                best = item;
            }
        }
        Some(best)
    }
}

impl<I: Iterator> Steps for I {}

/// `filter_` for `Option`, whose `filter` is renamed along with the iterator method.
pub trait OneStep<T> {
    fn filter_(self, wanted: impl FnOnce(&T) -> bool) -> Option<T>;
}

impl<T> OneStep<T> for Option<T> {
    fn filter_(self, wanted: impl FnOnce(&T) -> bool) -> Option<T> {
        if let Some(value) = self
            && wanted(&value)
        {
            return Some(value);
        }
        None
    }
}

#[derive(Clone)]
pub struct Filter<I, F>(I, F);

impl<I: Iterator, F: FnMut(&I::Item) -> bool> Iterator for Filter<I, F> {
    type Item = I::Item;
    fn next(&mut self) -> Option<I::Item> {
        while let Some(item) = self.0.next() {
            if (self.1)(&item) {
                return Some(item);
            }
        }
        None
    }
}

#[derive(Clone)]
pub struct FilterMap<I, F>(I, F);

impl<I: Iterator, T, F: FnMut(I::Item) -> Option<T>> Iterator for FilterMap<I, F> {
    type Item = T;
    fn next(&mut self) -> Option<T> {
        while let Some(item) = self.0.next() {
            let changed = (self.1)(item);
            if changed.is_some() {
                return changed;
            }
        }
        None
    }
}

/// A type that `collect_` can build.
pub trait Collected<T> {
    fn collected(items: impl Iterator<Item = T>) -> Self;
}

impl<T> Collected<T> for Vec<T> {
    fn collected(mut items: impl Iterator<Item = T>) -> Self {
        let mut all = Vec::new();
        while let Some(item) = items.next() {
            all.push(item);
        }
        all
    }
}

/// `collect_` for types that are seldom collected.
macro_rules! collected {
    ($(($($bounds:tt)*) $item:ty => $list:ty;)*) => {$(
        impl<$($bounds)*> Collected<$item> for $list {
            fn collected(items: impl Iterator<Item = $item>) -> Self {
                Self::from_iter(items)
            }
        }
    )*};
}

collected! {
    () char => String;
    () String => String;
    (T) T => VecDeque<T>;
    (T: Ord) T => BTreeSet<T>;
    (K: Ord, V) (K, V) => BTreeMap<K, V>;
    (T, C: FromIterator<T>) Option<T> => Option<C>;
    (T, E, C: FromIterator<T>) Result<T, E> => Result<C, E>;
}

/// A map whose entries are sorted by their keys.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BTreeMap<K, V>(Vec<(K, V)>);

impl<K, V> BTreeMap<K, V> {
    pub const fn new() -> Self {
        BTreeMap(Vec::new())
    }
    pub fn iter(&self) -> Iter<'_, K, V> {
        Iter(self.0.iter())
    }
    pub fn iter_mut(&mut self) -> impl DoubleEndedIterator<Item = (&K, &mut V)> {
        self.0.iter_mut().map(|(key, value)| (&*key, value))
    }
    pub fn keys(&self) -> impl DoubleEndedIterator<Item = &K> + ExactSizeIterator + Clone {
        self.0.iter().map(|(key, _)| key)
    }
    pub fn values(&self) -> impl DoubleEndedIterator<Item = &V> + ExactSizeIterator + Clone {
        self.0.iter().map(|(_, value)| value)
    }
    pub fn values_mut(&mut self) -> impl DoubleEndedIterator<Item = &mut V> {
        self.0.iter_mut().map(|(_, value)| value)
    }
    pub fn into_keys(self) -> impl DoubleEndedIterator<Item = K> {
        self.0.into_iter().map(|(key, _)| key)
    }
    pub fn into_values(self) -> impl DoubleEndedIterator<Item = V> {
        self.0.into_iter().map(|(_, value)| value)
    }
    pub fn first_key_value(&self) -> Option<(&K, &V)> {
        self.iter().next()
    }
    pub fn last_key_value(&self) -> Option<(&K, &V)> {
        self.iter().next_back()
    }
    pub fn pop_first(&mut self) -> Option<(K, V)> {
        if self.0.is_empty() { None } else { Some(Short::remove(&mut self.0, 0)) }
    }
    pub fn pop_last(&mut self) -> Option<(K, V)> {
        self.0.pop()
    }
    pub fn retain_(&mut self, mut wanted: impl FnMut(&K, &mut V) -> bool) {
        for (key, value) in mem::take(&mut self.0) {
            let mut value = value;
            if wanted(&key, &mut value) {
                self.0.push((key, value));
            }
        }
    }
}

impl<K: Ord, V> BTreeMap<K, V> {
    fn find<Q: Ord + ?Sized>(&self, key: &Q) -> Result<usize, usize>
    where
        K: Borrow<Q>,
    {
        let (mut start, mut end) = (0, self.0.len());
        while start < end {
            let at = (start + end) / 2;
            match self.0[at].0.borrow().cmp(key) {
                Less => start = at + 1,
                Greater => end = at,
                _ => return Ok(at),
            }
        }
        Err(start)
    }
    pub fn contains_key<Q: Ord + ?Sized>(&self, key: &Q) -> bool
    where
        K: Borrow<Q>,
    {
        self.find(key).is_ok()
    }
    pub fn get<Q: Ord + ?Sized>(&self, key: &Q) -> Option<&V>
    where
        K: Borrow<Q>,
    {
        if let Ok(at) = self.find(key) { Some(&self.0[at].1) } else { None }
    }
    pub fn get_mut<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<&mut V>
    where
        K: Borrow<Q>,
    {
        if let Ok(at) = self.find(key) { Some(&mut self.0[at].1) } else { None }
    }
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        match self.find(&key) {
            Ok(at) => Some(mem::replace(&mut self.0[at].1, value)),
            Err(at) => {
                Short::insert(&mut self.0, at, (key, value));
                None
            }
        }
    }
    pub fn remove<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<V>
    where
        K: Borrow<Q>,
    {
        if let Ok(at) = self.find(key) { Some(Short::remove(&mut self.0, at).1) } else { None }
    }
    pub fn entry(&mut self, key: K) -> Entry<'_, K, V> {
        Entry { at: self.find(&key), key, map: self }
    }
    pub fn append(&mut self, other: &mut Self) {
        self.extend(mem::take(other));
    }
    pub fn split_off<Q: Ord + ?Sized>(&mut self, key: &Q) -> Self
    where
        K: Borrow<Q>,
    {
        let (Ok(at) | Err(at)) = self.find(key);
        BTreeMap(self.0.split_off(at))
    }
    fn places<Q: Ord + ?Sized>(&self, range: &impl RangeBounds<Q>) -> Range<usize>
    where
        K: Borrow<Q>,
    {
        let start = match range.start_bound() {
            Bound::Unbounded => 0,
            Bound::Included(key) => self.find(key).unwrap_or_else(|at| at),
            Bound::Excluded(key) => self.find(key).map_or_else(|at| at, |at| at + 1),
        };
        let end = match range.end_bound() {
            Bound::Unbounded => self.0.len(),
            Bound::Included(key) => self.find(key).map_or_else(|at| at, |at| at + 1),
            Bound::Excluded(key) => self.find(key).unwrap_or_else(|at| at),
        };
        start..end
    }
    pub fn range<Q: Ord + ?Sized>(&self, range: impl RangeBounds<Q>) -> Iter<'_, K, V>
    where
        K: Borrow<Q>,
    {
        Iter(self.0[self.places(&range)].iter())
    }
    pub fn range_mut<Q: Ord + ?Sized>(
        &mut self,
        range: impl RangeBounds<Q>,
    ) -> impl DoubleEndedIterator<Item = (&K, &mut V)>
    where
        K: Borrow<Q>,
    {
        let places = self.places(&range);
        self.0[places].iter_mut().map(|(key, value)| (&*key, value))
    }
}

/// The entries of a map.
pub struct Iter<'a, K, V>(slice::Iter<'a, (K, V)>);

impl<'a, K, V> Iterator for Iter<'a, K, V> {
    type Item = (&'a K, &'a V);
    fn next(&mut self) -> Option<Self::Item> {
        if let Some((key, value)) = self.0.next() { Some((key, value)) } else { None }
    }
    fn size_hint(&self) -> (usize, Option<usize>) {
        self.0.size_hint()
    }
}

impl<K, V> DoubleEndedIterator for Iter<'_, K, V> {
    fn next_back(&mut self) -> Option<Self::Item> {
        if let Some((key, value)) = self.0.next_back() { Some((key, value)) } else { None }
    }
}

impl<K, V> ExactSizeIterator for Iter<'_, K, V> {}

impl<K, V> Clone for Iter<'_, K, V> {
    fn clone(&self) -> Self {
        Iter(self.0.clone())
    }
}

/// The place of a key in a map.
pub struct Entry<'a, K, V> {
    map: &'a mut BTreeMap<K, V>,
    at: Result<usize, usize>,
    key: K,
}

impl<'a, K, V> Entry<'a, K, V> {
    pub fn or_insert_with(self, value: impl FnOnce() -> V) -> &'a mut V {
        let (Ok(at) | Err(at)) = self.at;
        if self.at.is_err() {
            Short::insert(&mut self.map.0, at, (self.key, value()));
        }
        &mut self.map.0[at].1
    }
    pub fn or_insert(self, value: V) -> &'a mut V {
        self.or_insert_with(|| value)
    }
    pub fn or_default(self) -> &'a mut V
    where
        V: Default,
    {
        self.or_insert_with(V::default)
    }
    pub fn and_modify(self, change: impl FnOnce(&mut V)) -> Self {
        if let Ok(at) = self.at {
            change(&mut self.map.0[at].1);
        }
        self
    }
}

impl<K: Debug, V: Debug> Debug for BTreeMap<K, V> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self).finish()
    }
}

impl<K: Ord, V> Extend<(K, V)> for BTreeMap<K, V> {
    fn extend<I: IntoIterator<Item = (K, V)>>(&mut self, entries: I) {
        for (key, value) in entries {
            self.insert(key, value);
        }
    }
}

impl<'a, K, V> IntoIterator for &'a BTreeMap<K, V> {
    type Item = (&'a K, &'a V);
    type IntoIter = Iter<'a, K, V>;
    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}

impl<'a, K, V> IntoIterator for &'a mut BTreeMap<K, V> {
    type Item = (&'a K, &'a mut V);
    type IntoIter = vec::IntoIter<(&'a K, &'a mut V)>;
    fn into_iter(self) -> Self::IntoIter {
        self.iter_mut().collect::<Vec<_>>().into_iter()
    }
}

impl<K: Ord + Borrow<Q>, Q: Ord + ?Sized, V> Index<&Q> for BTreeMap<K, V> {
    type Output = V;
    fn index(&self, key: &Q) -> &V {
        self.get(key).expect("no entry found for key")
    }
}

/// A set whose members are sorted.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BTreeSet<T>(Vec<T>);

impl<T> BTreeSet<T> {
    pub const fn new() -> Self {
        BTreeSet(Vec::new())
    }
    pub fn pop_first(&mut self) -> Option<T> {
        if self.0.is_empty() { None } else { Some(Short::remove(&mut self.0, 0)) }
    }
    pub fn pop_last(&mut self) -> Option<T> {
        self.0.pop()
    }
}

impl<T: Ord> BTreeSet<T> {
    fn find<Q: Ord + ?Sized>(&self, member: &Q) -> Result<usize, usize>
    where
        T: Borrow<Q>,
    {
        let (mut start, mut end) = (0, self.0.len());
        while start < end {
            let at = (start + end) / 2;
            match self.0[at].borrow().cmp(member) {
                Less => start = at + 1,
                Greater => end = at,
                _ => return Ok(at),
            }
        }
        Err(start)
    }
    pub fn contains<Q: Ord + ?Sized>(&self, member: &Q) -> bool
    where
        T: Borrow<Q>,
    {
        self.find(member).is_ok()
    }
    pub fn insert(&mut self, member: T) -> bool {
        let place = self.find(&member);
        if let Err(at) = place {
            Short::insert(&mut self.0, at, member);
        }
        place.is_err()
    }
    pub fn remove<Q: Ord + ?Sized>(&mut self, member: &Q) -> bool
    where
        T: Borrow<Q>,
    {
        self.find(member).map(|at| Short::remove(&mut self.0, at)).is_ok()
    }
    pub fn append(&mut self, other: &mut Self) {
        self.extend(mem::take(other));
    }
    pub fn split_off<Q: Ord + ?Sized>(&mut self, member: &Q) -> Self
    where
        T: Borrow<Q>,
    {
        let (Ok(at) | Err(at)) = self.find(member);
        BTreeSet(self.0.split_off(at))
    }
    pub fn range<Q: Ord + ?Sized>(
        &self,
        range: impl RangeBounds<Q>,
    ) -> impl DoubleEndedIterator<Item = &T>
    where
        T: Borrow<Q>,
    {
        // The `Filter` above is not double-ended, so this uses the standard one.
        Iterator::filter(self.0.iter(), move |member| range.contains((*member).borrow()))
    }
    pub fn is_subset(&self, other: &Self) -> bool {
        self.iter().all(|member| other.contains(member))
    }
    pub fn is_superset(&self, other: &Self) -> bool {
        other.is_subset(self)
    }
    pub fn is_disjoint(&self, other: &Self) -> bool {
        !self.iter().any(|member| other.contains(member))
    }
    pub fn intersection<'a>(&'a self, other: &'a Self) -> impl Iterator<Item = &'a T> + Clone {
        self.iter().filter(|member| other.contains(*member))
    }
    pub fn difference<'a>(&'a self, other: &'a Self) -> impl Iterator<Item = &'a T> + Clone {
        self.iter().filter(|member| !other.contains(*member))
    }
    pub fn union<'a>(&'a self, other: &'a Self) -> impl Iterator<Item = &'a T> + Clone {
        let mut all: Vec<&T> = self.iter().chain(other).collect();
        all.sort_unstable();
        all.dedup();
        all.into_iter()
    }
}

impl<T: Debug> Debug for BTreeSet<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self).finish()
    }
}

impl<T: Ord> Extend<T> for BTreeSet<T> {
    fn extend<I: IntoIterator<Item = T>>(&mut self, members: I) {
        for member in members {
            self.insert(member);
        }
    }
}

/// A queue. Taking the first element moves all others, because the queues of a snippet are short.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct VecDeque<T>(Vec<T>);

impl<T> VecDeque<T> {
    pub const fn new() -> Self {
        VecDeque(Vec::new())
    }
    pub fn front(&self) -> Option<&T> {
        self.0.first()
    }
    pub fn front_mut(&mut self) -> Option<&mut T> {
        self.0.first_mut()
    }
    pub fn back(&self) -> Option<&T> {
        self.0.last()
    }
    pub fn back_mut(&mut self) -> Option<&mut T> {
        self.0.last_mut()
    }
    pub fn push_front(&mut self, element: T) {
        Short::insert(&mut self.0, 0, element);
    }
    pub fn push_back(&mut self, element: T) {
        self.0.push(element);
    }
    pub fn pop_front(&mut self) -> Option<T> {
        if self.0.is_empty() { None } else { Some(Short::remove(&mut self.0, 0)) }
    }
    pub fn pop_back(&mut self) -> Option<T> {
        self.0.pop()
    }
    pub fn remove(&mut self, at: usize) -> Option<T> {
        if at < self.0.len() { Some(Short::remove(&mut self.0, at)) } else { None }
    }
    /// Removes a range. Calling `Vec::drain` through `DerefMut` would borrow the queue before the arguments are
    /// evaluated.
    pub fn drain(&mut self, range: impl RangeBounds<usize>) -> vec::Drain<'_, T> {
        self.0.drain(range)
    }
    pub fn make_contiguous(&mut self) -> &mut [T] {
        &mut self.0
    }
}

impl<T: Debug> Debug for VecDeque<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl<T, const N: usize> From<[T; N]> for VecDeque<T> {
    fn from(elements: [T; N]) -> Self {
        VecDeque(elements.into())
    }
}

impl<T> FromIterator<T> for VecDeque<T> {
    fn from_iter<I: IntoIterator<Item = T>>(elements: I) -> Self {
        VecDeque(Vec::from_iter(elements))
    }
}

/// Methods that maps, sets and queues share.
macro_rules! list {
    ($name:ident<$($parameter:ident),*>, $element:ty) => {
        impl<$($parameter),*> Deref for $name<$($parameter),*> {
            type Target = Vec<$element>;
            fn deref(&self) -> &Self::Target {
                &self.0
            }
        }
        impl<$($parameter),*> DerefMut for $name<$($parameter),*> {
            fn deref_mut(&mut self) -> &mut Self::Target {
                &mut self.0
            }
        }
        impl<$($parameter),*> Default for $name<$($parameter),*> {
            fn default() -> Self {
                Self::new()
            }
        }
        impl<$($parameter),*> IntoIterator for $name<$($parameter),*> {
            type Item = $element;
            type IntoIter = vec::IntoIter<$element>;
            fn into_iter(self) -> Self::IntoIter {
                self.0.into_iter()
            }
        }
    };
}

/// Methods that maps and sets share.
macro_rules! sorted {
    ($name:ident<$key:ident $(, $value:ident)?>, $element:ty) => {
        impl<$key: Ord $(, $value)?> FromIterator<$element> for $name<$key $(, $value)?> {
            fn from_iter<I: IntoIterator<Item = $element>>(elements: I) -> Self {
                let mut all = Self::new();
                all.extend(elements);
                all
            }
        }
        impl<$key: Ord $(, $value)?, const N: usize> From<[$element; N]> for $name<$key $(, $value)?> {
            fn from(elements: [$element; N]) -> Self {
                Self::from_iter(elements)
            }
        }
    };
}

/// Methods that sets and queues share.
macro_rules! shared {
    ($name:ident) => {
        impl<'a, T> IntoIterator for &'a $name<T> {
            type Item = &'a T;
            type IntoIter = slice::Iter<'a, T>;
            fn into_iter(self) -> Self::IntoIter {
                self.0.iter()
            }
        }
    };
}

list!(BTreeMap<K, V>, (K, V));
list!(BTreeSet<T>, T);
list!(VecDeque<T>, T);
sorted!(BTreeMap<K, V>, (K, V));
sorted!(BTreeSet<T>, T);
shared!(BTreeSet);
shared!(VecDeque);
